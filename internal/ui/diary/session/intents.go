package session

import (
	"strings"

	"okienko/internal/status/printjob"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/diaryprint"
	"okienko/office/booking"
	"okienko/office/machines"
)

// Intent is a side effect for the host to execute: a feed.Send whose tag begins with TagPrefix, a
// Request, a PrinterRequest or a SignIn.
type Intent = any

// TagPrefix begins the tag of every intent of the diary and its card.
const TagPrefix = "diary/"

// OwnsTag reports whether an answer with this tag is for the diary.
func OwnsTag(tag string) bool { return strings.HasPrefix(tag, TagPrefix) }

// SignIn asks the host for a PIN. Once somebody has signed in, the host gives Then back to the diary,
// so that the clerk need not ask again. It is sent only if [Session].CanSignIn is set.
type SignIn struct {
	Then any // a control leaves it nil, and the diary fills in the input that it was handling
}

// Request is an intent that package diaryio executes. Each gets one Answer with its tag.
type Request interface{ isRequest() }

// PrinterRequest is an intent about the computer's printer, which package diaryio executes too.
type PrinterRequest interface{ isPrinterRequest() }

// Answer is the result of a Request or a PrinterRequest. Which fields are set depends on the
// request.
type Answer struct {
	Tag               string
	Failure           phrase.Text                    // set if it has failed
	OfflineKeyHolders []machines.ID                  // the computers with keys that are off, if that is why something is missing
	Names             map[booking.ID]string          // of OpenNames and Find
	Contacts          map[booking.ID]booking.Contact // of OpenContacts
	Found             []booking.ID                   // of Find
	Sealed            booking.Sealed                 // of Seal
	Job               printjob.Report                // of PrintSlip and PrintDay, which get an answer at each change
	Printers          printjob.Printers              // of ListPrinters
}

// OpenNames asks to decrypt the surnames of some appointments.
type OpenNames struct {
	Tag      string
	Bookings []booking.ID
	ToPrint  bool // the history records each print, but a view on screen only once a day
}

// OpenContacts asks for the whole decrypted contacts of some appointments.
type OpenContacts struct {
	Tag      string
	Bookings []booking.ID
}

// Find searches the contacts for a surname, a mail address or a telephone number.
type Find struct{ Tag, Text string }

// Seal asks to encrypt a contact. It is for the new booking that Contact.Token names, or else for
// Booking.
type Seal struct {
	Tag     string
	Booking booking.ID
	Contact booking.Contact
}

// PrintSlip prints a resident's slip on the computer's printer.
type PrintSlip struct {
	Tag     string // set by the diary, since the job outlives the card
	Booking booking.ID
	Slip    diaryprint.Document
}

// PrintDay prints the list of a day or of one contact on the computer's printer.
type PrintDay struct {
	Tag  string
	List diaryprint.Document
}

// WithdrawPrint takes the job with this tag out of the printer's queue. The result comes as an
// answer to that job.
type WithdrawPrint struct{ Tag string }

// ListPrinters asks which printers can be chosen.
type ListPrinters struct{ Tag string }

// ChoosePrinter makes the computer remember its printer.
type ChoosePrinter struct{ Tag, Name string }

func (PrintSlip) isPrinterRequest()     {}
func (PrintDay) isPrinterRequest()      {}
func (WithdrawPrint) isPrinterRequest() {}
func (ListPrinters) isPrinterRequest()  {}
func (ChoosePrinter) isPrinterRequest() {}

func (OpenNames) isRequest()    {}
func (OpenContacts) isRequest() {}
func (Find) isRequest()         {}
func (Seal) isRequest()         {}
