"""Prints a mail as JSON, as Python's mail library and the package icalendar read it."""
import email
import email.policy
import json
import sys

import icalendar

with open(sys.argv[1], "rb") as file:
    mail = email.message_from_binary_file(file, policy=email.policy.default)

defects, invitations, pictures = [], [], 0
for part in mail.walk():
    kind = part.get_content_type()
    content = None if part.is_multipart() else part.get_payload(decode=True)
    defects += part.defects + [defect for _, header in part.items() for defect in header.defects]
    pictures += kind == "image/png" and content.startswith(b"\x89PNG")
    if kind not in ("text/calendar", "application/ics"):
        continue
    calendar = icalendar.Calendar.from_ical(content)
    (event,) = calendar.walk("VEVENT")
    defects += event.errors
    if kind == "text/calendar" and part.get_param("method") != calendar["METHOD"]:
        defects.append("the header names another method than the invitation")
    invitations.append({
        "method": calendar["METHOD"], "uid": event["UID"], "sequence": event.decoded("SEQUENCE"),
        "start": event.decoded("DTSTART").isoformat(), "end": event.decoded("DTEND").isoformat(),
        "place": event["LOCATION"], "organizer": event["ORGANIZER"], "attendee": event["ATTENDEE"],
    })

json.dump({
    "office": mail["From"].addresses[0].display_name, "subject": mail["Subject"],
    "text": mail.get_body(("plain",)).get_content(), "pictures": pictures,
    "invitations": invitations, "defects": [repr(defect) for defect in defects],
}, sys.stdout)
