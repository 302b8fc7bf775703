using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The advice for an exact figure that breaches its limit because nothing bounds it.</summary>
internal static class UnboundedFigures
{
    /// <summary>Returns the sentences of a verdict, with any advice in second place so that it is shown.</summary>
    public static IReadOnlyList<Note> AddRemedy(MemoContext context, IReadOnlyList<Note> sentences)
    {
        if (context.IsUnreliable || context.Data.Reported is not { } cell)
        {
            return sentences;
        }

        var unbounded = context.Limits.Zip(cell.Limits, (limit, result) => (Limit: limit, Result: result))
            .Where(pair => pair.Result.Verdict == Verdict.Fail)
            .Where(pair => pair.Limit.GetValue(pair.Result) >= Figures.MinUnlimited);
        var figure = unbounded.Select(pair => context.Campaign.Measures[pair.Limit.Measure].Figure)
            .FirstOrDefault(candidate => candidate?.UnboundedRemedy is not null);
        if (figure is null)
        {
            return sentences;
        }

        var remedy = new Note($"Nothing bounds the {figure.Label}.", $"{Prose.Capitalise(figure.UnboundedRemedy!)}.");
        return [.. sentences.Take(1), remedy, .. sentences.Skip(1)];
    }
}
