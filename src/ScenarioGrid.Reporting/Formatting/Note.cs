using System.Diagnostics.CodeAnalysis;

namespace ScenarioGrid.Reporting.Formatting;

/// <summary>A statement about a run, with any advice for the user of the tool. Both are whole sentences.</summary>
/// <param name="Text">The statement, which concerns every reader. It is empty if the note is only advice.</param>
/// <param name="Advice">The instruction, which a forum post shows only in its appendix. It may be empty.</param>
public sealed record Note(string Text, string Advice = "")
{
    /// <summary>Converts a statement to a note without advice.</summary>
    [return: NotNullIfNotNull(nameof(text))]
    public static implicit operator Note?(string? text) => text is null ? null : new Note(text);

    /// <summary>Returns the statement followed by the advice.</summary>
    public override string ToString() => JoinSentences([Text, Advice]);

    private static string JoinSentences(IEnumerable<string> sentences) =>
        string.Join(' ', sentences.Where(sentence => sentence.Length > 0));
}
