data: ~/okienko
backup: $HOME/kopie
office: "%APPDATA%\\office.yaml"
kiosk: {printer: "folder:~/bilety"}
