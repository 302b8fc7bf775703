using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Import.Rpc;

namespace ScenarioGrid.Import.Feeds;

/// <summary>The removal of answers that do not have the decimals of their feed, as after a faulty launch.</summary>
internal static class FeedScale
{
    /// <summary>Returns the rounds that have the scale of the latest one, and names the others in a warning.</summary>
    /// <param name="rounds">Rounds with positive answers, in the order of time.</param>
    /// <param name="result">The result, which receives the warning.</param>
    /// <exception cref="ImportException">Most rounds have another scale, so the latest answer is in doubt.</exception>
    public static FeedRound[] KeepConsistent(FeedRound[] rounds, ImportResult result)
    {
        var breaks = ScaleBreaks.Find(Array.ConvertAll(rounds, round => round.Price)).ToHashSet();
        var kept = new Stack<FeedRound>();
        var omitted = new List<FeedRound>();
        var isOnScale = true;
        for (var index = rounds.Length - 1; index >= 0; index--)
        {
            if (breaks.Contains(index + 1))
            {
                isOnScale = ScaleBreaks.GetRatio(rounds[index].Price, kept.Peek().Price) < ScaleBreaks.CalmRatio;
            }

            if (isOnScale)
            {
                kept.Push(rounds[index]);
            }
            else
            {
                omitted.Add(rounds[index]);
            }
        }

        if (omitted is not [var last, ..])
        {
            return rounds;
        }

        var next = rounds[breaks.Max()];
        var change = $"{ValueText.Time(next.Time)}, "
            + ScaleBreaks.Describe(ScaleBreaks.GetRatio(last.Price, next.Price));
        if (omitted.Count >= kept.Count)
        {
            throw new ImportException(ImportFailure.InvalidInput, $"at {change}. Most answers differ from the latest "
                + "in this way; if the latest is right, start after that time with --since, or else choose an earlier "
                + "--block");
        }

        result.Warn($"At {change}. Rounds that the price history omits because of their scale: {omitted.Count}, from "
            + $"{ValueText.Time(omitted[^1].Time)} to {ValueText.Time(last.Time)}.");
        return [.. kept];
    }
}
