package feature

// FeedEncodingQuestions lets a source ask for its encoding while screens go on showing its data.
const FeedEncodingQuestions = 21
