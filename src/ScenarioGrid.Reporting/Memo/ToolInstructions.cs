using System.Text.RegularExpressions;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The separation of advice on using the tool from the text that the readers of a forum post see.</summary>
/// <remarks>Such advice is an imperative sentence, or one that quotes a command, an option or a setting.</remarks>
internal static partial class ToolInstructions
{
    /// <summary>Returns a memo whose instructions for the tool are all in its appendix.</summary>
    public static DecisionMemo MoveToAppendix(DecisionMemo memo)
    {
        List<string> moved = [];
        string Filter(string text)
        {
            var sentences = SentenceBreak().Split(text).ToLookup(sentence => Instruction().IsMatch(sentence));
            moved.AddRange(sentences[true].Any() ? [text] : []);
            return string.Join(' ', sentences[false]);
        }

        string[] FilterAll(IEnumerable<string> texts) => [.. texts.Select(Filter).Where(text => text.Length > 0)];
        MemoBlock FilterNotes(MemoBlock block) => block with
        {
            Notes = [.. block.Notes.Select(note => note with { Text = Filter(note.Text) }).Where(n => n.Text != "")],
        };

        var filtered = memo with
        {
            Verdict = FilterAll(memo.Verdict),
            Effects = FilterAll(memo.Effects),
            Caveats = FilterAll(memo.Caveats),
            ExactFigures = [.. memo.ExactFigures.Select(FilterNotes)],
            Impact = FilterNotes(memo.Impact),
            Losses = FilterNotes(memo.Losses),
            Routes = FilterNotes(memo.Routes),
            Parameters = FilterNotes(memo.Parameters),
        };
        MemoNote[] morePaths = memo.MorePaths is { } note ? [note] : [];
        return filtered with
        {
            MorePaths = null,
            Reproduction = memo.Reproduction with { Notes = [.. memo.Reproduction.Notes, .. morePaths] },
            Appendix = [.. moved, .. memo.Appendix],
        };
    }

    [GeneratedRegex(@"(?<=\.) (?=\p{Lu})")]
    private static partial Regex SentenceBreak();

    [GeneratedRegex("""
        ^(Add|Check|Delete|Give|Let|Limit|Measure|Replace|Run|Set|Stage|State|Supply|Test|Use)\ (?!cap)[a-z"']
        | scenariogrid\  | (?<!\S)--[a-z] | "\w+:\ \w+" | the\ column\ '
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Instruction();
}
