// Package service runs a program under systemd or as a Windows service.
package service
