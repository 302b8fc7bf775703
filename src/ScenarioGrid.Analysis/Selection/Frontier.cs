using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Sensitivity;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Selection;

/// <summary>
/// What the measured cells of a campaign come to: frontier, recommendation, and what each setting does.
/// </summary>
/// <param name="Objectives">The objectives, in the order of the campaign.</param>
/// <param name="Cells">Every cell that has a result, by number.</param>
/// <param name="IsOnFrontier">For each of <see cref="Cells"/>: not beaten beyond noise by any other cell.</param>
/// <param name="MembershipProbability">For each of <see cref="Cells"/>: how probably it is on the frontier, given its
/// standard errors.</param>
/// <param name="Recommendation">The cell to choose; null without objectives or without cells.</param>
/// <param name="Effects">For each objective what each swept setting does to it in the cells of the sweep; null
/// where a value is not finite.</param>
/// <param name="Failed">Cells that failed, with the reason.</param>
public sealed record Frontier(
    IReadOnlyList<Objective> Objectives, IReadOnlyList<MeasuredCell> Cells, IReadOnlyList<bool> IsOnFrontier,
    IReadOnlyList<double> MembershipProbability, Recommendation? Recommendation, IReadOnlyList<SensitivityAnalysis?> Effects,
    IReadOnlyList<CellResult> Failed)
{
    /// <summary>Draws behind each membership probability.</summary>
    private const int MembershipDraws = 200;

    /// <summary>Cells above which membership probabilities are not computed (they are then 0 or 1).</summary>
    public const int MembershipCellsMax = 5000;

    /// <summary>Judges the results of a campaign.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="grid">Its cells.</param>
    /// <param name="results">Results, one per cell, in any order.</param>
    public static Frontier Of(Campaign campaign, CellGrid grid, IEnumerable<CellResult> results)
    {
        var frontier = Choice(campaign, grid, results);
        var (cells, objectives) = (frontier.Cells, frontier.Objectives);
        if (frontier.Recommendation is null)
        {
            return frontier;
        }

        Direction[] directions = [.. objectives.Select(o => o.Direction)];
        double[][] values = [.. cells.Select(c => c.Objectives.Select(o => o.Value).ToArray())];
        double[][] errors = [.. cells.Select(c => Difference.Errors(c.Objectives, objectives))];
        var kept = UncertainDominance.NonDominated(
            values, errors, directions, (a, b, o) => Difference.Of(cells[a], cells[b], objectives, o).Error);
        return frontier with
        {
            IsOnFrontier = kept,
            MembershipProbability = cells.Count <= MembershipCellsMax
                ? Membership.Probabilities([.. cells.Select(c => c.Objectives)], directions, MembershipDraws,
                    campaign.Seed, [.. cells.Select(c => c.Noise)],
                    [.. values.Select(v => v.Select((o, j) => Difference.Least(o, objectives[j].Highest)).ToArray())])
                : [.. kept.Select(k => k ? 1.0 : 0.0)],
            Effects = [.. objectives.Select(
                (_, o) => Effect([.. cells.Where(c => c.IsSwept)], grid, o))],
        };
    }

    /// <summary>The recommendation alone: who stands on the frontier, and what settings do, is not looked at.</summary>
    public static Frontier Choice(Campaign campaign, CellGrid grid, IEnumerable<CellResult> results)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        ArgumentNullException.ThrowIfNull(grid);
        var sorted = results.OrderBy(r => r.Cell).ToList();
        var cells = sorted.Where(r => r.Error is null).Select(r => Measured(campaign, grid, r)).ToList();
        cells = campaign.Worlds.IsAsked ? cells : [.. MeasuredCell.WithoutIdleWorlds(cells)];
        var objectives = campaign.Objectives.Select(o => new Objective(
            o.Axis, $"{campaign.Measures[o.Measure].Name}.{o.Statistic}",
            o.Maximise ? Direction.Maximise : Direction.Minimise)
        {
            Words = MeasureWords.Of(campaign, o.Measure, o.Statistic),
            Highest = campaign.HighestOf(o.Measure, o.Statistic),
        }).ToList();
        return new Frontier(objectives, cells, new bool[cells.Count], new double[cells.Count],
            cells.Count == 0 || objectives.Count == 0 ? null : Recommendation.Of(
                cells, [.. grid.Axes.Select(a => a.Name)], objectives,
                (axis, value) => grid.Axes[axis].Label(value),
                (o, value) => QuantityFormat.Text(
                    value, campaign.UnitOf(campaign.Objectives[o].Measure, campaign.Objectives[o].Statistic)),
                campaign.Current is { } current ? grid.Settings(current) : null,
                [.. grid.Axes.Select(a => a.Unit is not null)]),
            [], [.. sorted.Where(r => r.Error is not null)]);
    }

    /// <summary>A result as the choice between cells sees it.</summary>
    public static MeasuredCell Measured(Campaign campaign, CellGrid grid, CellResult result)
    {
        Estimate[] judged = [.. campaign.Judged().Select(
            j => result.At(j.Measure, j.Statistic, campaign.Statistics.Count))];
        var worlds = new List<MeasuredWorld>();
        foreach (var (w, estimates) in result.Worlds.Index().Where(w => w.Item.Length > 0))
        {
            var thresholds = WorldVerdict.Of(campaign, estimates);
            worlds.Add(new MeasuredWorld(campaign.Worlds.All[w].Name, estimates[..campaign.Objectives.Count],
                thresholds, WorldVerdict.Holds(campaign.Worlds, thresholds)));
        }

        var objectives = judged[..campaign.Objectives.Count];
        var isAsked = campaign.Worlds.IsAsked;
        return new MeasuredCell(
            result.Cell, grid.Settings(result.Cell), objectives, WorldVerdict.Of(campaign, judged))
        {
            Name = campaign.NameOf(result.Cell),
            IsSwept = result.Cell < grid.Swept,
            Worlds = worlds,
            InfeasibleAttacks = AttackFeasibility.FindInfeasible(campaign, result),
            Noise = [.. result.Noise.Take(objectives.Length)],
            IsHeld = !isAsked || worlds.Count(w => !w.Holds) <= campaign.Worlds.BrokenMost,
            Means = isAsked ? [.. objectives.Select((o, j) => Mean([o, .. worlds.Select(w => w.Objectives[j])]))]
                : objectives,
            MeanNoise = [.. result.Noise.Skip(isAsked ? judged.Length : 0).Take(objectives.Length)],
            IsRefuted = isAsked && campaign.Worlds.BrokenMost
                < worlds.Count(w => w.Thresholds.Any(t => t.Verdict == Verdict.Fail)),
        };
    }

    /// <summary>The mean over worlds, which share their random numbers: its error is at most the mean of
    /// theirs.</summary>
    private static Estimate Mean(Estimate[] worlds)
    {
        double Of(Func<Estimate, double> part) => worlds.Aggregate(0.0, (sum, w) => sum + part(w)) / worlds.Length;
        return new Estimate(
            Of(w => w.Value), Of(w => w.Low), Of(w => w.High), Of(w => w.StandardError), worlds.Min(w => w.Paths));
    }

    /// <summary>What the swept settings do in the cells of the sweep: those beside it would weigh some levels
    /// more.</summary>
    private static SensitivityAnalysis? Effect(List<MeasuredCell> cells, CellGrid grid, int objective)
    {
        var swept = grid.SweptAxes;
        double[] values = [.. cells.Select(c => c.Objectives[objective].Value)];
        if (values.Length == 0 || !values.All(double.IsFinite) || grid.Swept < grid.Whole)
        {
            return null;
        }

        var effect = SensitivityAnalysis.Of(
            [.. cells.Select(c => c.Settings[..swept.Count])], values, [.. swept.Select(a => a.Name)]);
        if (grid.Design != Design.Saltelli)
        {
            return effect;
        }

        var byCell = Enumerable.Repeat(double.NaN, (int)grid.Swept).ToArray();
        cells.ForEach(c => byCell[c.Index] = c.Objectives[objective].Value);
        var indices = SobolIndices.Of(byCell, swept.Count);
        return indices.Count == 0 ? effect : effect with
        {
            Axes = [.. effect.Axes.Zip(indices, (a, i) => a with
            {
                Share = i.First.Value, TotalShare = i.Total.Value, Indices = i,
            })],
        };
    }
}
