# Gmina Lesznowola: an office to start from.
#
# The departments, their names and the opening hours are the commune's own.
# Everything else is INVENTED: services, their own hours, minutes, what to bring,
# number series, rooms, floors, desks, who helps whom, halls, the kiosk, the
# appointments and the address of the ticket pages.
#
# docs/reference/office-file.md explains every key.

revision: 1
name:
  pl: Urząd Gminy Lesznowola
  en: Lesznowola Commune Office
  uk: Адміністрація гміни Лешноволя
zone: Europe/Warsaw
status_address: https://kolejka.lesznowola.example/t/

# Saturdays and Sundays are closed because they are not here; Polish public
# holidays are known.
hours:
  mon: "09:30-17:30"
  tue: "08:00-16:00"
  wed: "08:00-16:00"
  thu: "08:00-16:00"
  fri: "08:00-16:00"

departments:
  registry:
    name: {pl: Urząd Stanu Cywilnego, en: Civil Registry Office, uk: Відділ реєстрації актів цивільного стану}
    short: {pl: Stan cywilny, en: Civil registry, uk: Цивільний стан}
  citizens:
    name:
      pl: Referat Spraw Obywatelskich, Ewidencji i Dowodów Osobistych
      en: Department of Citizens’ Affairs, Register and Identity Cards
      uk: Відділ у справах громадян, обліку населення та посвідчень особи
    short: {pl: Sprawy obywatelskie, en: Citizens’ affairs, uk: Справи громадян}
    helps: {front-office: 20} # also calls its tickets once somebody there waits 20 minutes
  taxes:
    name: {pl: Referat Realizacji Podatków i Opłat, en: Department of Taxes and Fees, uk: Відділ податків і зборів}
    short: {pl: Podatki i opłaty, en: Taxes and fees, uk: Податки і збори}
  land:
    name:
      pl: Referat Geodezji i Gospodarki Nieruchomościami
      en: Department of Land Survey and Real Estate
      uk: Відділ геодезії та управління нерухомістю
    short: {pl: Geodezja, en: Land survey, uk: Геодезія}
  environment:
    name:
      pl: Referat Ochrony Środowiska i Rolnictwa
      en: Department of Environment and Farming
      uk: Відділ охорони довкілля та сільського господарства
    short: {pl: Środowisko, en: Environment, uk: Довкілля}
  planning:
    name:
      pl: Referat Urbanistyki i Planowania Przestrzennego
      en: Department of Town Planning
      uk: Відділ містобудування та просторового планування
    short: {pl: Urbanistyka, en: Town planning, uk: Містобудування}
  roads:
    name: {pl: Referat Dróg i Mostów, en: Department of Roads and Bridges, uk: Відділ доріг і мостів}
    short: {pl: Drogi i mosty, en: Roads and bridges, uk: Дороги і мости}
  development:
    name:
      pl: Referat Innowacji, Rozwoju i Funduszy Zewnętrznych
      en: Department of Innovation, Development and External Funds
      uk: Відділ інновацій, розвитку та зовнішніх фондів
    short: {pl: Rozwój i fundusze, en: Development and funds, uk: Розвиток і фонди}
  front-office:
    name: {pl: Kancelaria Urzędu, en: Front Office, uk: Канцелярія}
    short: {pl: Kancelaria, en: Front office, uk: Канцелярія}
    helps: {citizens: 25}

# No I and no O: on paper they read like digits.
series:
  A: 1-999 # front office
  B: 1-999 # identity cards
  C: 1-999 # where people live, PESEL
  D: 1-999 # civil registry
  E: 1-999 # taxes
  F: 1-999 # land
  G: 1-999 # environment
  H: 1-999 # town planning
  J: 1-999 # roads
  K: 1-999 # development

services:
  # Front office
  file-letter:
    department: front-office
    name: {pl: Złożyć pismo, en: Hand in a letter, uk: Подати лист або заяву}
    series: A
    minutes: 5
    keywords:
      pl: skarga, petycja, odwołanie, dziennik podawczy
      en: complaint, petition, appeal
      uk: скарга, петиція, оскарження
    bring:
      - {pl: Podpisane pismo., en: The signed letter., uk: Підписаний лист або заява.}
      - {pl: Kopia pisma dla siebie., en: A copy for yourself., uk: Копія для себе.}
  collect-letter:
    department: front-office
    name: {pl: Odebrać pismo, en: Collect a letter, uk: Отримати лист}
    series: A
    minutes: 5
    keywords:
      pl: awizo, decyzja, przesyłka
      en: notice, decision, post
      uk: повідомлення, рішення
    bring:
      - {pl: Dowód osobisty albo paszport., en: Your identity card or passport., uk: Посвідчення особи або паспорт.}
  ask:
    department: front-office
    name: {pl: Zapytać o sprawę, en: Ask about a matter, uk: Запитати про справу}
    series: A
    minutes: 5
    keywords:
      pl: informacja, pytanie, pomoc
      en: information, question, help
      uk: інформація, питання, допомога
  trusted-profile:
    department: front-office
    name: {pl: Profil zaufany, en: Trusted profile for e-services, uk: Довірений профіль}
    series: A
    minutes: 10
    keywords:
      pl: mObywatel, podpis, potwierdzenie
      en: signature, login
      uk: підпис, підтвердження
    bring:
      - {pl: Dowód osobisty albo paszport., en: Your identity card or passport., uk: Посвідчення особи або паспорт.}
      - {pl: Telefon z własnym numerem., en: A phone with your own number., uk: Телефон із власним номером.}
    hours: {mon: "10:00-17:00", tue: "08:30-15:00", wed: "08:30-15:00", thu: "08:30-15:00", fri: "08:30-15:00"}

  # Citizens' affairs
  identity-card:
    department: citizens
    name: {pl: Dowód osobisty, en: Identity card, uk: Посвідчення особи}
    series: B
    minutes: 12
    keywords:
      pl: zgubiony, kradzież, nieważny, zastrzec
      en: lost, stolen, expired
      uk: втрачений, крадіжка
    bring:
      - {pl: Stary dowód osobisty albo paszport., en: Your old identity card or passport., uk: Старе посвідчення особи або паспорт.}
      - {pl: Jedno zdjęcie jak do paszportu., en: One passport photo., uk: Одна фотографія як на паспорт.}
      - pl: Dziecko od 5 lat przychodzi z rodzicem.
        en: A child aged 5 or older comes with a parent.
        uk: Дитина від 5 років приходить з одним із батьків.
  collect-identity-card:
    department: citizens
    name: {pl: Odebrać dowód osobisty, en: Collect an identity card, uk: Отримати посвідчення особи}
    series: B
    minutes: 6
    bring:
      - {pl: Stary dowód osobisty., en: Your old identity card., uk: Старе посвідчення особи.}
  residence:
    department: citizens
    name: {pl: Meldunek, en: Register your address, uk: Реєстрація місця проживання}
    series: C
    minutes: 15
    keywords:
      pl: adres, mieszkanie, czasowy, stały
      en: address, flat, temporary, permanent
      uk: адреса, житло, тимчасова
    bring:
      - {pl: Dowód osobisty albo paszport., en: Your identity card or passport., uk: Посвідчення особи або паспорт.}
      - pl: Dokument do mieszkania, na przykład umowa najmu.
        en: A paper for the home, for example the lease.
        uk: Документ на житло, наприклад договір оренди.
  pesel:
    department: citizens
    name: {pl: Numer PESEL, en: PESEL number, uk: Номер PESEL}
    series: C
    minutes: 15
    keywords:
      pl: cudzoziemiec, obcokrajowiec, UKR
      en: foreigner, refugee
      uk: іноземець, біженець
    bring:
      - {pl: Paszport albo inny dokument ze zdjęciem., en: A passport or another document with a photo., uk: Паспорт або інший документ із фотографією.}

  # Civil registry
  certificates:
    department: registry
    name:
      pl: Akt urodzenia, małżeństwa, zgonu
      en: Birth, marriage or death certificate
      uk: Свідоцтво про народження, шлюб, смерть
    series: D
    minutes: 12
    keywords:
      pl: USC, skrócony, zupełny, wielojęzyczny
      en: copy, extract
      uk: витяг, копія
    bring:
      - {pl: Dowód osobisty albo paszport., en: Your identity card or passport., uk: Посвідчення особи або паспорт.}
      - {pl: Dowód opłaty za odpis., en: Proof that the copy is paid for., uk: Підтвердження оплати за копію свідоцтва.}
  birth:
    department: registry
    name: {pl: Zgłosić urodzenie dziecka, en: Register a birth, uk: Зареєструвати народження дитини}
    series: D
    minutes: 20
    keywords:
      pl: USC, ojcostwo, imię
      en: paternity, child
      uk: батьківство, ім’я
    bring:
      - {pl: Dowody osobiste albo paszporty rodziców., en: The parents’ identity cards or passports., uk: Посвідчення особи або паспорти батьків.}
  death:
    department: registry
    name: {pl: Zgłosić zgon, en: Register a death, uk: Зареєструвати смерть}
    series: D
    minutes: 25
    keywords:
      pl: USC, cmentarz, pochówek
      en: burial, cemetery
      uk: кладовище
    bring:
      - {pl: Karta zgonu od lekarza., en: The death form from the doctor., uk: Довідка про смерть від лікаря.}
      - {pl: Dowód osobisty osoby zmarłej., en: The identity card of the person who died., uk: Посвідчення особи померлого.}
  marriage:
    department: registry
    name: {pl: Zawrzeć małżeństwo, en: Get married, uk: Укласти шлюб}
    series: D
    minutes: 30
    keywords:
      pl: USC, ślub, cywilny, konkordatowy, narzeczeni
      en: wedding, civil, church
      uk: весілля, наречені
    bring:
      - {pl: Dowody osobiste albo paszporty obojga., en: Identity cards or passports of you both., uk: Посвідчення особи або паспорти обох.}
      - {pl: Przyjdźcie razem., en: Come together., uk: Приходьте разом.}

  # Taxes and fees
  property-tax:
    department: taxes
    name: {pl: Podatek od nieruchomości, en: Property tax, uk: Податок на нерухомість}
    series: E
    minutes: 12
    keywords:
      pl: dom, mieszkanie, rolny, leśny, IN-1
      en: house, flat, land
      uk: будинок, квартира, земля
    bring:
      - {pl: Akt notarialny albo umowa., en: The deed or the contract., uk: Нотаріальний акт або договір.}
      - {pl: Ostatnia decyzja o podatku., en: The last tax decision., uk: Останнє рішення про податок.}
  waste-fee:
    department: taxes
    name: {pl: Opłata za śmieci, en: Waste collection fee, uk: Плата за вивезення сміття}
    series: E
    minutes: 10
    keywords:
      pl: deklaracja, wywóz, pojemnik, kompostownik
      en: declaration, bin, recycling
      uk: декларація, контейнер
    bring:
      - {pl: Liczba osób w domu., en: The number of people in your home., uk: Кількість людей у вашому домі.}
  no-arrears:
    department: taxes
    name: {pl: Zaświadczenie o braku zaległości, en: Certificate of no tax arrears, uk: Довідка про відсутність заборгованості}
    series: E
    minutes: 10
    keywords:
      pl: niezaleganie, dług, przetarg, kredyt
      en: debt, tender, loan
      uk: борг, тендер, кредит
    bring:
      - {pl: Dowód osobisty albo paszport., en: Your identity card or passport., uk: Посвідчення особи або паспорт.}
      - {pl: Dowód opłaty skarbowej., en: Proof that you paid the stamp duty., uk: Підтвердження сплати гербового збору.}

  # Land survey and real estate
  dividing-land:
    department: land
    name: {pl: Podział działki, en: Divide a plot of land, uk: Поділ земельної ділянки}
    series: F
    minutes: 20
    keywords:
      pl: geodeta, granica, rozgraniczenie
      en: surveyor, boundary
      uk: геодезист, межа
    bring:
      - {pl: Numer działki., en: The number of the plot., uk: Номер ділянки.}
      - {pl: Numer księgi wieczystej., en: The land register number., uk: Номер земельної книги.}
  house-number:
    department: land
    name: {pl: Numer domu, en: House number, uk: Номер будинку}
    series: F
    minutes: 10
    keywords:
      pl: porządkowy, adres, tabliczka
      en: address, plate
      uk: адреса, табличка
    bring:
      - {pl: Mapa z położeniem domu., en: A map that shows the house., uk: Мапа з розташуванням будинку.}

  # Environment and farming
  trees:
    department: environment
    name: {pl: Wycinka drzew, en: Fell a tree, uk: Вирубка дерев}
    series: G
    minutes: 12
    keywords:
      pl: krzew, usunięcie, ściąć
      en: shrub, cut, remove
      uk: кущ, зрубати
    bring:
      - {pl: Rysunek albo mapka z drzewami., en: A sketch or map with the trees., uk: Малюнок або мапа з деревами.}
      - {pl: Obwód pnia na wysokości 5 centymetrów., en: The trunk’s girth 5 centimetres above the ground., uk: Обхват стовбура на висоті 5 сантиметрів.}
  heating-grant:
    department: environment
    name: {pl: Dotacja na wymianę pieca, en: Grant to replace a boiler, uk: Дотація на заміну котла}
    series: G
    minutes: 20
    keywords:
      pl: Czyste Powietrze, pompa ciepła, CEEB, smog
      en: clean air, heat pump
      uk: тепловий насос
    bring:
      - {pl: Dokument własności domu., en: A document that the house is yours., uk: Документ про право власності на будинок.}
  farming:
    department: environment
    name: {pl: Rolnictwo i zwierzęta, en: Farming and animals, uk: Сільське господарство і тварини}
    series: G
    minutes: 12
    keywords:
      pl: rolnik, susza, akcyza, paliwo, sterylizacja
      en: farmer, drought, fuel
      uk: фермер, посуха, пальне

  # Town planning
  local-plan:
    department: planning
    name: {pl: Co wolno zbudować na działce, en: What may be built on a plot, uk: Що можна будувати на ділянці}
    series: H
    minutes: 15
    keywords:
      pl: MPZP, wypis, wyrys, plan miejscowy, przeznaczenie
      en: zoning, local plan
      uk: зонування, місцевий план
    bring:
      - {pl: Numer działki., en: The number of the plot., uk: Номер ділянки.}
  building-conditions:
    department: planning
    name: {pl: Warunki zabudowy, en: Decision on building conditions, uk: Умови забудови}
    series: H
    minutes: 20
    keywords:
      pl: WZ, wuzetka, dom
      en: house, planning permission
      uk: будинок
    bring:
      - {pl: Mapa działki i okolicy., en: A map of the plot and its surroundings., uk: Мапа ділянки та околиць.}

  # Roads and bridges
  driveway:
    department: roads
    name: {pl: Zjazd z drogi na działkę, en: Driveway from the road, uk: Заїзд із дороги на ділянку}
    series: J
    minutes: 15
    keywords:
      pl: wjazd, zajęcie pasa
      en: access, entrance
      uk: в’їзд
    bring:
      - {pl: Mapa z miejscem zjazdu., en: A map that shows the driveway., uk: Мапа з місцем заїзду.}
  road-damage:
    department: roads
    name: {pl: Zgłosić uszkodzoną drogę, en: Report a damaged road, uk: Повідомити про пошкоджену дорогу}
    series: J
    minutes: 8
    keywords:
      pl: latarnia, oświetlenie, znak, odśnieżanie
      en: street light, sign, snow
      uk: ліхтар, знак, сніг, яма

  # Innovation, development, external funds
  eu-funds:
    department: development
    name: {pl: Pieniądze z funduszy, en: Money from external funds, uk: Кошти із зовнішніх фондів}
    series: K
    minutes: 20
    keywords:
      pl: dotacja, unijne, projekt
      en: grant, EU, project
      uk: грант, проєкт
    quota: 12
    hours: {tue: "09:00-14:00", thu: "09:00-14:00"} # on other days its tile says so
  residents-ideas:
    department: development
    name: {pl: Zgłosić pomysł dla gminy, en: Suggest an idea for the commune, uk: Запропонувати ідею для гміни}
    series: K
    minutes: 15
    quota: 12

halls:
  main: {name: {pl: Główna poczekalnia, en: Main waiting hall, uk: Головний зал очікування}}
  upstairs: {name: {pl: Poczekalnia na pierwszym piętrze, en: First floor waiting hall, uk: "Зал очікування, поверх 1 (piętro)"}}

# A desk serves all of its department unless it lists services, and calls into
# all halls unless it lists some. In Ukraine the ground floor is the first one, so the
# Ukrainian names say what stands on the signs and in the lift.
desks:
  1: {department: front-office, room: "1", floor: {pl: parter, en: ground floor, uk: поверх 0 (parter)}, halls: [main]}
  2: {department: front-office, room: "1", floor: {pl: parter, en: ground floor, uk: поверх 0 (parter)}, halls: [main]}
  3: {department: citizens, room: "3", floor: {pl: parter, en: ground floor, uk: поверх 0 (parter)}, halls: [main]}
  4: {department: citizens, room: "3", floor: {pl: parter, en: ground floor, uk: поверх 0 (parter)}, halls: [main]}
  5:
    department: registry
    room: "5"
    floor: {pl: parter, en: ground floor, uk: поверх 0 (parter)}
    halls: [main]
    weights: {death: 150} # who reports a death waits less
  6: {department: taxes, room: "7", floor: {pl: parter, en: ground floor, uk: поверх 0 (parter)}, halls: [main]}
  7:
    department: taxes
    services: [waste-fee, no-arrears]
    room: "7"
    floor: {pl: parter, en: ground floor, uk: поверх 0 (parter)}
    halls: [main]
  8: {department: land, room: "104", floor: {pl: pierwsze piętro, en: first floor, uk: поверх 1 (piętro)}, halls: [main, upstairs]}
  9: {department: environment, room: "106", floor: {pl: pierwsze piętro, en: first floor, uk: поверх 1 (piętro)}, halls: [main, upstairs]}
  10: {department: planning, room: "108", floor: {pl: pierwsze piętro, en: first floor, uk: поверх 1 (piętro)}, halls: [main, upstairs]}
  11: {department: roads, room: "110", floor: {pl: pierwsze piętro, en: first floor, uk: поверх 1 (piętro)}, halls: [main, upstairs]}
  12: {department: development, room: "112", floor: {pl: pierwsze piętro, en: first floor, uk: поверх 1 (piętro)}, halls: [main, upstairs]}

kiosks:
  entrance: {name: {pl: Biletomat przy wejściu, en: Ticket kiosk at the entrance, uk: Талонний термінал біля входу}}

# At most seven tiles on a page. The usual matters stand on the first one.
menu:
  - identity-card
  - residence
  - certificates
  - property-tax
  - waste-fee
  - file-letter
  - name: {pl: Inne sprawy, en: Other matters, uk: Інші справи}
    entries:
      - name: {pl: Dokumenty i numery, en: Documents and numbers, uk: Документи і номери}
        entries: [collect-identity-card, pesel, trusted-profile]
      - name: {pl: Rodzina, en: Family, uk: Сім’я}
        entries: [birth, marriage, death]
      - name: {pl: Podatki i pieniądze, en: Taxes and money, uk: Податки і гроші}
        entries: [no-arrears, heating-grant, eu-funds]
      - name: {pl: Działka i dom, en: Land and house, uk: Ділянка і будинок}
        entries: [dividing-land, house-number, local-plan, building-conditions, driveway]
      - name: {pl: "Drogi, drzewa, zwierzęta", en: "Roads, trees, animals", uk: "Дороги, дерева, тварини"}
        entries: [road-damage, trees, farming]
      - residents-ideas
      - name: {pl: Pismo albo pytanie, en: Letter or question, uk: Лист або запитання}
        entries: [collect-letter, ask]

# What can be booked. Half of the desks' time in each hour stays for people who
# just come, unless walk_in says otherwise.
appointments:
  citizens:
    services: [identity-card, residence, pesel]
    desks: [3, 4]
    hours: {mon: "10:00-17:00", tue: "08:30-15:30", wed: "08:30-15:30", thu: "08:30-15:30", fri: "08:30-14:00"}
    minutes: 15
  registry:
    services: [birth, marriage]
    hours: {mon: "13:00-17:00", wed: "09:00-15:00", fri: "09:00-13:00"}
    minutes: 30
    notice: 120
    horizon: 60
  taxes:
    services: [property-tax]
    hours: {mon: "14:00-17:00", tue: "09:00-13:00", thu: "09:00-13:00"}
    minutes: 15
  planning:
    services: [local-plan, building-conditions]
    hours: {mon: "12:00-17:00", thu: "09:00-14:00"}
    minutes: 20
    notice: 1440 # the clerk looks the plot up the day before
    walk_in: 30

rules:
  assume_arrival: true # one key a visit: clerks do not mark that the called person has come
  weight_booked: 115 # among priority tickets, a preferential one gains faster than a booked one
