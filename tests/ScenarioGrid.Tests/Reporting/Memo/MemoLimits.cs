using System.Text.RegularExpressions;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Reporting.Memo;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Tests.Reporting.Memo;

/// <summary>The limits of size that every memo must meet.</summary>
internal static partial class MemoLimits
{
    public static void AssertMet(RunOutcome outcome)
    {
        var data = new ReportData(outcome);
        var memo = DecisionMemo.Create(data, $"runs/{outcome.Provenance.Run}");
        var lines = GetSummary(memo, outcome.Provenance.Run);
        Assert.InRange(lines.Length, 4, ConsoleMemo.MaxLines);
        Assert.All(lines, line => Assert.True(line.Length <= 100, line));
        Assert.InRange(memo.Verdict.Count, 1, 3);
        Assert.InRange(CountHeadlineWords(memo), 1, 50);
        Assert.InRange(memo.Caveats.Count, 0, 3);
        Assert.Equal(memo.Caveats.Count, lines.Count(line => line.StartsWith("Caveat", StringComparison.Ordinal)));

        var notes = memo.BlocksBeforeChart.Concat(memo.BlocksAfterChart).SelectMany(block => block.Notes)
            .Append(memo.UncoveredLoss).OfType<MemoNote>().ToList();
        Assert.All(notes, note => Assert.Null(note.Rank));
        var statements = memo.Verdict.Concat(memo.Caveats).Select(note => note.ToString());
        string[] texts = [memo.Title, .. statements, .. notes.Select(note => note.Text)];
        Assert.All(texts.Concat(lines), text => Assert.DoesNotMatch(@"(?<!-)[Cc]ell \d|NaN|Infinity", text));
        var sentences = texts.Concat(MemoAppendix.GetSentences(data, memo)).SelectMany(text => text.Split(". "));
        Assert.All(sentences, sentence => Assert.True(Word().Count(sentence) <= 25, sentence));
    }

    public static int CountHeadlineWords(DecisionMemo memo) =>
        $"{VerdictText.Label(memo.Status)}: {memo.Title} {string.Join(' ', memo.Verdict)}".Split().Count(w => w != "");

    public static string[] GetSummary(DecisionMemo memo, string run = "run-01") =>
        [.. new ConsoleMemo(memo, run).LayOutSummary().Select(line => line.ToString())];

    [GeneratedRegex(@"\S*\w\S*")]
    private static partial Regex Word();
}
