package computers

import (
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/machines"
	"okienko/office/plan"
)

// A post is the place at which a kiosk or a display serves: one of the kiosks, halls or units in the
// office's plan. An invitation has no field for it. The new computer takes the post whose name is
// part of its own name, so choosing a post in the form only changes the computer's name.

// postSelect asks at which post the computer will serve, if there are several.
func (pb *pageBuilder) postSelect() {
	posts := pb.postNames(pb.invite.role, pb.invitedPurpose())
	if len(posts) < 2 || pb.lacksPurpose() {
		return
	}

	options := builder.Map(posts, func(post string) builder.Option {
		choose := func() { pb.invite.name = pb.nameForPost(pb.invite.name, post, posts) }
		return builder.Option{ID: post, Label: phrase.Literal(post), Choose: choose}
	})
	if chosen := postInName(pb.invite.name, posts); chosen >= 0 {
		options[chosen].On = true
	}

	question := pb.Select("post", "computers.field_post", options)
	question.Empty = phrase.T("computers.post_asked")
	question.Hint = phrase.T("computers.post_hint")
}

// postInName returns the index of the post that a computer's name mentions, or -1. The longest
// match counts: "Kiosk – Side entrance" mentions the post "Side entrance", not "Entrance".
func postInName(name string, posts []string) int {
	longest := -1
	for i, post := range posts {
		if machines.NameHas(name, post) && (longest < 0 || len(post) > len(posts[longest])) {
			longest = i
		}
	}
	return longest
}

// nameForPost returns the typed name changed so that it mentions post and none of the other posts.
// For example, choosing the post "First floor" turns "Kiosk – Entrance" into "Kiosk – First floor".
func (f fleet) nameForPost(typed, post string, posts []string) string {
	const dash = " – "
	words := strings.Fields(typed)

	// One post's name may contain another's, so the longest is looked for first.
	longestFirst := slices.SortedFunc(slices.Values(posts), func(a, b string) int { return len(b) - len(a) })
	for _, old := range longestFirst {
		n := len(strings.Fields(old))
		for i := 0; i+n <= len(words); i++ {
			if !machines.NameHas(strings.Join(words[i:i+n], " "), old) {
				continue
			}
			if old == post {
				return strings.Join(words, " ")
			}

			// The 2 in "Entrance 2" only distinguished this computer from another at the old post,
			// so it is removed too.
			if typed == f.freeName(strings.Join(words[:i+n], " ")) {
				words = words[:i+n]
			}
			words = slices.Delete(words, i, i+n)
		}
	}

	if own := strings.Trim(strings.Join(words, " "), " –"); own != "" {
		return f.freeName(own + dash + post)
	}
	return f.freeName(post)
}

// postNames returns the names of the posts at which a machine can serve. The queue is shown in a
// hall, and information for the office itself or for a unit. A display without a purpose may do
// either.
func (f fleet) postNames(role machines.Role, purpose machines.DisplayPurpose) (all []string) {
	add := func(names plan.Names) {
		if name := names.In(f.env.Lang); name != "" {
			all = append(all, name)
		}
	}

	if role == machines.Kiosk {
		for _, k := range f.office.plan.Kiosks {
			add(k.Name)
		}
	}
	if role != machines.Hall {
		return all
	}

	if purpose == machines.ForInformation {
		add(f.office.plan.Name)
	} else {
		for _, h := range f.office.plan.Halls {
			add(h.Name)
		}
	}
	if purpose != machines.ForQueue {
		for _, u := range f.office.plan.Units {
			add(u.Name)
		}
	}
	return all
}
