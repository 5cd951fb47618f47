<?xml version="1.0" encoding="utf-8"?>
<service>
  <short>{{.Name}}</short>
  <description>The office's log, and finding the office on the network</description>
  <port protocol="tcp" port="7411"/>
  <port protocol="udp" port="7411"/>
{{- if eq .Role "hall"}}
  <port protocol="tcp" port="7410"/>
{{- end}}
</service>
