revision: 1
---
revision: 2
