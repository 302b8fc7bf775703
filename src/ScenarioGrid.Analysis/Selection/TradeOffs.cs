using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Selection;

/// <summary>What a choice hangs on: which cell would be chosen if one thing were otherwise.</summary>
/// <param name="WithoutLimit">For each threshold that keeps a better balanced cell out, that cell.</param>
/// <param name="CountingTwice">For each objective the cell to choose if it counted twice, where it is another.</param>
/// <param name="Regret">The world in which the choice is furthest behind the best cell there, and both with what they
/// come to in that world alone; null where it is the best in each.</param>
public sealed record TradeOffs(
    IReadOnlyList<(int Threshold, MeasuredCell Cell)> WithoutLimit,
    IReadOnlyList<(int Objective, MeasuredCell Cell)> CountingTwice,
    (string? World, MeasuredCell Best, MeasuredCell Choice)? Regret)
{
    /// <summary>Cells above which it is not looked at: each question is a choice among all of them.</summary>
    private const int CellsMost = 1000;

    /// <summary>Looks at everything that could be otherwise.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="frontier">What it came to.</param>
    public static TradeOffs Of(Campaign campaign, Frontier frontier)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        ArgumentNullException.ThrowIfNull(frontier);
        if (frontier.Recommendation is not { Passes: true, Cell: var choice } || frontier.Cells.Count > CellsMost)
        {
            return new TradeOffs([], [], null);
        }

        var (cells, objectives) = (frontier.Cells, frontier.Objectives);
        IEnumerable<(int, MeasuredCell)> Others(int count, Func<int, MeasuredCell> chosen) => Enumerable.Range(0, count)
            .Select(i => (i, cells.First(c => c.Index == chosen(i).Index))).Where(o => o.Item2 != choice);
        var held = cells.Where(c => c.Passes && c.Held == choice.Held).ToArray();
        return new TradeOffs(
            [.. Others(campaign.Thresholds.Count,
                t => Chosen([.. cells.Select(c => Without(campaign, c, t))], objectives)).Where(o => !o.Item2.Passes)],
            [.. Others(objectives.Count > 1 ? objectives.Count : 0,
                o => Chosen([.. held.Select(c => Twice(c, o))], [.. objectives, objectives[o]]))],
            Behind(held, choice, objectives));
    }

    /// <summary>For each row how far it is behind the best of its column, in the column where that is most (Savage's
    /// regret).</summary>
    /// <param name="losses">A row for each option, a column for each world.</param>
    public static (double Regret, int World)[] Regrets(double[][] losses)
    {
        ArgumentNullException.ThrowIfNull(losses);
        return [.. losses.Select(
            row => row.Select((loss, w) => (loss - losses.Min(l => l[w]), w)).MaxBy(r => r.Item1))];
    }

    private static MeasuredCell Chosen(MeasuredCell[] cells, IReadOnlyList<Objective> objectives) =>
        Recommendation.Of(cells, [], objectives).Cell;

    /// <summary>A cell as if a threshold had not been set.</summary>
    private static MeasuredCell Without(Campaign campaign, MeasuredCell cell, int threshold)
    {
        ThresholdVerdict[] Rest(ThresholdVerdict[] all) => [.. all.Where((_, t) => t != threshold)];
        MeasuredWorld[] worlds = [.. cell.Worlds.Select(w => Rest(w.Thresholds) is var rest
            ? w with { Thresholds = rest, Holds = WorldVerdict.Holds(campaign.Worlds, rest) } : w)];
        return cell with
        {
            Thresholds = Rest(cell.Thresholds), Worlds = worlds,
            IsHeld = !campaign.Worlds.IsAsked || worlds.Count(w => !w.Holds) <= campaign.Worlds.BrokenMost,
        };
    }

    /// <summary>A cell with an objective that stands there once more.</summary>
    private static MeasuredCell Twice(MeasuredCell cell, int objective)
    {
        T[] More<T>(IReadOnlyList<T> all) => all.Count == 0 ? [] : [.. all, all[objective]];
        return cell with
        {
            Objectives = More(cell.Objectives), Means = More(cell.Means), Noise = More(cell.Noise),
            MeanNoise = More(cell.MeanNoise),
            Worlds = [.. cell.Worlds.Select(w => w with { Objectives = More(w.Objectives) })],
        };
    }

    /// <summary>Where the choice is furthest behind, each objective scaled over the cells in that world.</summary>
    private static (string?, MeasuredCell, MeasuredCell)? Behind(
        MeasuredCell[] cells, MeasuredCell choice, IReadOnlyList<Objective> objectives)
    {
        Direction[] directions = [.. objectives.Select(o => o.Direction)];
        double[][] worlds = [.. MeasuredCell.Together(cells).Select(there => Rows.Normalised(Rows.Minimised(
            [.. there.Select(e => e.Select(o => o.Value).ToArray())], directions)).Select(r => r.Sum()).ToArray())];
        double[][] losses = [.. cells.Select((_, c) => worlds.Select(w => w[c]).ToArray())];
        var (regret, world) = Regrets(losses)[Array.IndexOf(cells, choice)];
        var best = cells[Enumerable.Range(0, cells.Length).MinBy(c => losses[c][world])];
        var met = cells[0].Worlds.Where(w => cells.All(c => c.Worlds.Any(o => o.Name == w.Name))).ToList();
        var name = world == 0 ? null : met[world - 1].Name;
        MeasuredCell There(MeasuredCell cell) => cell with
        {
            Means = cell.Worlds.FirstOrDefault(w => w.Name == name)?.Objectives ?? cell.Objectives,
            MeanNoise = name is null ? cell.Noise : [],
        };
        return regret <= 0 || best == choice ? null : (name, There(best), There(choice));
    }
}
