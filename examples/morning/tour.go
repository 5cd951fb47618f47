package main

import (
	"okienko/examples/morning/internal/panel"
	"okienko/office/plan"
)

// A step is a page of the guide.
type step struct {
	heading, text plan.Names
	view          string // the windows that the step first shows: panel.Hall or panel.Management
	button        string // the step's own button, if any: panel.Switch or panel.Web
}

// tour lists the guide's steps. They show Okienko's main uses, and the last says how to start a
// real office.
var tour = []step{
	{
		view:    panel.Hall,
		heading: plan.Names{PL: "Bilet i wezwanie", EN: "A ticket and its call", UK: "Талон і виклик"},
		text: plan.Names{
			PL: "Weź bilet w sprawie dowodu osobistego. Wydruk pojawi się tutaj.\nKliknij okno stanowiska. Enter zaczyna pracę, a F2 wzywa Twój numer.",
			EN: "Take a ticket for an identity card. Its paper appears here.\nClick the desk’s window. Enter signs in, and F2 calls your number.",
			UK: "Візьміть талон щодо посвідчення особи. Роздруківка з’явиться тут.\nКлацніть вікно працівника. Enter починає роботу, а F2 викликає ваш номер.",
		},
	},
	{
		view:    panel.Hall,
		heading: plan.Names{PL: "Biletomat bez patrzenia", EN: "The kiosk by ear", UK: "Термінал на слух"},
		text: plan.Names{
			PL: "Włącz dźwięk, kliknij pasek tytułu biletomatu i naciśnij strzałkę w dół. Biletomat zacznie mówić.\nWeź bilet z zamkniętymi oczami: strzałki wybierają, a Enter zatwierdza.",
			EN: "Turn your sound on, click the kiosk’s title bar, and press the down arrow. The kiosk begins to speak.\nTake a ticket with your eyes closed: the arrows move, and Enter chooses.",
			UK: "Увімкніть звук, клацніть заголовок вікна термінала й натисніть стрілку вниз. Термінал заговорить.\nВізьміть талон із заплющеними очима: стрілки вибирають, а Enter підтверджує.",
		},
	},
	{
		view: panel.Management, button: panel.Web,
		heading: plan.Names{PL: "Ogłoszenie na ekranie", EN: "A notice on a screen", UK: "Оголошення на екрані"},
		text: plan.Names{
			PL: "W oknie zarządzania naciśnij Ctrl+T, a potem F2. Wpisz tytuł ogłoszenia, wybierz, do kiedy je wyświetlać, i opublikuj je klawiszem F7.\nOd razu zobaczysz je w poczekalni, na stronie dla mieszkańców i w biletomacie pod „Pomoc”.",
			EN: "In Management, press Ctrl+T and then F2. Type a title for your notice, choose until when to show it, and publish it with F7.\nYou will see it at once in the hall, on the residents’ page, and under the kiosk’s “Help”.",
			UK: "У вікні керування натисніть Ctrl+T, а потім F2. Введіть заголовок оголошення, виберіть, доки його показувати, й опублікуйте клавішею F7.\nВи одразу побачите його в залі, на сторінці для мешканців і в «Допомозі» термінала.",
		},
	},
	{
		view: panel.Hall, button: panel.Switch,
		heading: plan.Names{PL: "Awaria zasilania", EN: "A power cut", UK: "Зникло живлення"},
		text: plan.Names{
			PL: "Tu nie ma serwera: kolejkę przechowują trzy zwykłe komputery. Odetnij prąd temu, który prowadzi, a urząd będzie działał nadal.",
			EN: "There is no server: three ordinary computers keep the queue. Cut the power of the one that leads, and the office goes on.",
			UK: "Сервера немає: чергу зберігають три звичайні комп’ютери. Вимкніть живлення провідного, і установа працюватиме далі.",
		},
	},
	{
		view:    panel.Management,
		heading: plan.Names{PL: "Terminarz wizyt", EN: "The diary", UK: "Розклад візитів"},
		text: plan.Names{
			PL: "Wybierz „Umówione wizyty”, aby zobaczyć, kto przyjdzie w tym tygodniu. Kliknij jutrzejszy dzień, otwórz jedną z wizyt i przenieś ją albo naciśnij „Nowa wizyta” i kogoś umów.\nPrzy stanowisku ten sam terminarz otworzysz klawiszami Ctrl+6.",
			EN: "Choose “Appointments” to see who is coming this week. Click tomorrow, open one of its appointments and move it, or press “New appointment” and book somebody in.\nAt the desk, Ctrl+6 opens the same diary.",
			UK: "Виберіть «Записи на прийом», щоб побачити, хто прийде цього тижня. Клацніть завтрашній день, відкрийте один із візитів і перенесіть його або натисніть «Новий візит» і запишіть когось.\nУ вікні працівника цей самий розклад відкривають клавіші Ctrl+6.",
		},
	},
	{
		view:    panel.Management,
		heading: plan.Names{PL: "Dzień wolny w kalendarzu", EN: "A day off in the calendar", UK: "Вихідний у календарі"},
		text: plan.Names{
			PL: "Otwórz „Kalendarz”, kliknij 1 października i wybierz „Nieczynne”. F7 pokaże, kto straci termin, a drugie F7 zastosuje zmianę.\nPotem zajrzyj do poczekalni: mieszkańcy już czytają, że jutro urząd jest nieczynny.",
			EN: "Open “Calendar”, click 1 October and choose “Closed”. F7 shows who loses an appointment, and a second F7 applies the change.\nThen look at the hall: residents already read that the office is closed tomorrow.",
			UK: "Відкрийте «Календар», клацніть 1 жовтня й виберіть «Зачинено». F7 покаже, чиї візити буде скасовано, а повторне F7 застосує зміну.\nПотім загляньте до зали: мешканці вже бачать, що завтра установа не працює.",
		},
	},
	{
		view: panel.Management, button: panel.Web,
		heading: plan.Names{PL: "Twój urząd", EN: "Your own office", UK: "Ваша установа"},
		text: plan.Names{
			PL: "F4 pokazuje statystyki miesiąca, a F3 podpowiada, jak skrócić kolejkę do podatków. Zmieniaj, co chcesz: następne uruchomienie zacznie od nowa.\nStrona dla mieszkańców otwiera się tylko na tym komputerze, więc kod z biletu nie zadziała w telefonie.\nWłasny urząd zacznij od strony „Przygotowanie” w podręczniku.",
			EN: "F4 shows the month’s statistics, and F3 advises how to shorten the queue for taxes. Change what you like: the next start begins anew.\nThe residents’ page opens only on this computer, so a phone cannot follow the ticket’s code.\nFor your own office, begin with “Planning” in the handbook.",
			UK: "F4 показує статистику за місяць, а F3 радить, як скоротити чергу щодо податків. Змінюйте що завгодно: наступний запуск почне все спочатку.\nСторінка для мешканців відкривається лише на цьому комп’ютері, тож код із талона на телефоні не працює.\nВласну установу почніть зі сторінки «Planning» у посібнику.",
		},
	},
}

// navigate returns the index in tour and the view that follow a press in the guide at step from.
func navigate(from int, press string) (to int, view string) {
	switch press {
	case panel.Back:
		to = max(from-1, 0)
	case panel.Next:
		to = min(from+1, len(tour)-1)
	default: // the press names a view, and the step stays
		return from, press
	}
	return to, tour[to].view
}
