revision: 1
hours:
	mon: 08:00-16:00
  	tue: 08:00-16:00
