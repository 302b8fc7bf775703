using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.StressMaps;

/// <summary>Returns the estimate of each limit in some cases. A case that ends in an error has none.</summary>
internal delegate Task<Estimate[][]> SquareSimulator(IReadOnlyList<MapChange[]> cases, int paths);

/// <summary>The choice of the axes of a stress map, and the simulation of its squares.</summary>
/// <param name="inputs">The scenario in the mapped configuration.</param>
/// <param name="limit">The index of the limit whose figure is shown.</param>
/// <param name="tested">The estimate of each limit in the scenario as it is stated.</param>
/// <param name="simulate">The executor.</param>
internal sealed class MapBuilder(ScenarioInputs inputs, int limit, Estimate[] tested, SquareSimulator simulate)
{
    private const int MaxRows = 5;

    /// <summary>The most shocks, and the most other inputs, that are tried as an axis.</summary>
    private const int MaxProbed = 8;
    private const int ProbePaths = 32;
    private const int MinSquarePaths = 96;

    /// <summary>The paths that a pass can need before the first look has twice <see cref="ProbePaths"/>.</summary>
    private const int RareLossPaths = 128;

    /// <summary>The share of its headroom that an inner square and its harsher neighbour have left (assumed).</summary>
    private const double InnerMargin = 0.5;

    /// <summary>The cases that were simulated to choose the axes. Some are also squares.</summary>
    private readonly List<(MapChange[] Changes, Estimate[] Limits)> _probed = [];

    private Campaign Campaign => inputs.Campaign;

    /// <summary>Returns the map, or null if no stress affects the limit.</summary>
    public async Task<StressMap?> BuildAsync(double[] settings)
    {
        var axes = await ChooseAxesAsync();
        if (axes.Count == 0)
        {
            return null;
        }

        var columns = axes[^1];
        var rows = axes.Count > 1 ? Shorten(axes[0].Axis) : null;
        var ofRows = rows?.Levels.Select(axes[0].Apply) ?? [[]];
        var cases = ofRows.SelectMany(_ => columns.Axis.Levels, (row, level) => Join(row, columns.Apply(level)));
        var width = columns.Axis.Levels.Length;
        var squares = await SimulateSquaresAsync([.. cases], width);
        var inner = Enumerable.Range(0, squares.Length)
            .Where(index => GetVerdict(squares[index]) == Verdict.Undecided && IsInner(squares, index, width));
        return new StressMap(settings, ChooseShownLimit(squares), rows, columns.Axis, squares) { Inner = [.. inner] };
    }

    /// <summary>Returns the given limit, unless it holds with one figure everywhere while another one breaks.</summary>
    private int ChooseShownLimit(Estimate[][] squares)
    {
        var simulated = Array.FindAll(squares, square => square.Length > 0);
        var isUnaffected = Campaign.Limits[limit].Evaluate(tested[limit]).Verdict == Verdict.Pass
            && simulated.All(square => Axis.IsSame(square[limit].Value, tested[limit].Value));
        var worst = LimitResult.FindTightest(Campaign, simulated.Select(s => LimitResult.FindSimulated(Campaign, s)));
        return isUnaffected && worst is { Outcome.Margin: < 0 } ? worst.Limit : limit;
    }

    /// <summary>Returns the levels that fit into the rows. The tested one is always among them.</summary>
    private static MapAxis Shorten(MapAxis axis)
    {
        var skipped = Math.Max(axis is { Tested: 2, Levels.Length: > MaxRows } ? 1 : 0, axis.Tested + 1 - MaxRows);
        return axis with { Levels = [.. axis.Levels.Skip(skipped).Take(MaxRows)], Tested = axis.Tested - skipped };
    }

    private static MapChange[] Join(MapChange[] first, MapChange[] second) => [.. first, .. second];

    /// <summary>Returns up to two axes. Shocks come before other inputs, unless a kind declares an axis.</summary>
    private async Task<List<MapCandidate>> ChooseAxesAsync()
    {
        var holds = Campaign.Limits[limit].Evaluate(tested[limit]).Margin >= 0;
        var shocks = MapCandidate.FindShocks(inputs, holds).ToList();
        var effective = await RankAsync(shocks, areShocks: true);

        // Two stresses can be harmless alone and break a limit together, so a shock is an axis regardless.
        var sized = shocks.FindAll(shock => shock.Axis.Input == MapInput.ShockSize);
        effective.AddRange(sized.Take(effective.Count == 0 ? 1 : 0));
        var declared = MapCandidate.FindDeclared(inputs, holds).Take(effective.Count > 0 ? 1 : 0);
        List<MapCandidate> axes = [.. effective.Take(1), .. declared, .. effective.Skip(1)];
        var others = axes.Count < 2 ? MapCandidate.FindOthers(inputs, holds).ToList() : [];
        var ranked = await RankAsync(others, areShocks: false);
        var hasShock = axes.Count > 0;
        axes.AddRange(ranked.OrderByDescending(other => hasShock && other.Axis.Input == MapInput.Liquidity));

        var listed = others.Where(other => Campaign.StressCases.Axes.Any(axis => axis.Name == other.Axis.Name));
        return [.. axes.Union(sized).Union(listed).Take(2)];
    }

    /// <summary>Returns the candidates that affect the shown limit or can break any, the most important first.
    /// </summary>
    /// <remarks>Shocks are ranked by the effect of their removal, and other inputs by what they can break.</remarks>
    private async Task<List<MapCandidate>> RankAsync(List<MapCandidate> all, bool areShocks)
    {
        var candidates = all.Take(MaxProbed).ToList();
        if (candidates.Count == 0)
        {
            return [];
        }

        var removals = candidates.Select(candidate => candidate.Apply(candidate.Removed));
        var extremes = candidates.Select(candidate => candidate.Apply(candidate.Axis.Levels[^1]));
        var paths = Math.Min(ProbePaths, Campaign.Paths);
        MapChange[][] cases = [.. removals, .. extremes, []];
        var results = await simulate(cases, paths);
        _probed.AddRange(cases.Zip(results));
        double GetEffect(int probe) => results[probe].Length > 0 && results[^1].Length > 0
            ? double.MaxNumber(Math.Abs(results[probe][limit].Value - results[^1][limit].Value), 0)
            : 0;
        bool Breaks(int probe) =>
            results[probe].Length > 0 && LimitResult.FindSimulated(Campaign, results[probe]).Outcome.Margin < 0;

        var isBroken = Breaks(results.Length - 1);
        var probes = candidates.Select((candidate, index) => new Probe(
            candidate, GetEffect(index), GetEffect(candidates.Count + index),
            !isBroken && Breaks(candidates.Count + index)));
        var ranked = probes.Where(probe => probe.Removal > 0 || probe.Extreme > 0 || probe.Breaks)
            .OrderByDescending(probe => areShocks ? probe.Removal : 0)
            .ThenByDescending(probe => (probe.Breaks, Math.Max(probe.Removal, probe.Extreme)));
        return [.. ranked.Select(probe => probe.Candidate)];
    }

    /// <summary>Gives every square a few paths, and more only to those near the edge of the limits.</summary>
    private async Task<Estimate[][]> SimulateSquaresAsync(List<MapChange[]> cases, int width)
    {
        var needed = Campaign.Limits.Where(spec => !spec.IsExact).Max(spec => spec.GetFewestPathsToPass() ?? 0);
        var passPaths = Math.Min(Campaign.Paths, Math.Max(MinSquarePaths, needed));
        var firstPaths = Math.Min(passPaths, passPaths > RareLossPaths ? 2 * ProbePaths : ProbePaths);
        int[] stages = [.. new[] { firstPaths, passPaths, Campaign.Paths }.Distinct()];

        var squares = cases.Select(_ => tested).ToArray();
        var stagesDone = cases.Select(changes => changes.Length > 0 ? 0 : stages.Length).ToArray();
        foreach (var (changes, limits) in _probed.Where(probe => firstPaths <= ProbePaths && probe.Changes.Length > 0))
        {
            if (cases.FindIndex(square => square.SequenceEqual(changes)) is >= 0 and var index)
            {
                squares[index] = limits;
                stagesDone[index] = 1;
            }
        }

        // Losses need not grow with the stress. A square is reopened if its neighbour loses its headroom.
        bool NeedsPaths(int index) => GetVerdict(squares[index]) switch
        {
            Verdict.Fail => false,
            Verdict.Pass when stages[stagesDone[index] - 1] >= passPaths => false,
            _ => !IsInner(squares, index, width),
        };
        bool IsOpen(int index) => stagesDone[index] == 0 || (stagesDone[index] < stages.Length && NeedsPaths(index));
        while (Enumerable.Range(0, cases.Count).Where(IsOpen).ToList() is [_, ..] open)
        {
            var stage = open.Min(index => stagesDone[index]);
            open.RemoveAll(index => stagesDone[index] > stage);
            var results = await simulate(open.ConvertAll(index => cases[index]), stages[stage]);
            foreach (var (index, result) in open.Zip(results))
            {
                squares[index] = result;
                stagesDone[index]++;
            }
        }

        return squares;
    }

    /// <summary>Returns true if a square is so far inside the limits that an estimate suffices.</summary>
    /// <remarks>The harshest square with headroom is never inner, so every chain of them ends in a full test.</remarks>
    private bool IsInner(Estimate[][] squares, int index, int width)
    {
        bool HasRoom(int other) => other < squares.Length && squares[other].Length > 0
            && LimitResult.Evaluate(Campaign, squares[other])
                .All(result => Campaign.Limits[result.Limit].IsExact || result.Outcome.Margin >= InnerMargin);

        var hasHarsherWithRoom = ((index + 1) % width > 0 && HasRoom(index + 1)) || HasRoom(index + width);
        var milderHaveRoom = (index % width == 0 || HasRoom(index - 1)) && (index < width || HasRoom(index - width));
        return HasRoom(index) && hasHarsherWithRoom && milderHaveRoom;
    }

    /// <summary>Returns the verdict of the tightest limit. An error counts as a failure.</summary>
    private Verdict GetVerdict(Estimate[] square) =>
        square.Length > 0 ? LimitResult.FindSimulated(Campaign, square).Verdict : Verdict.Fail;

    /// <summary>The effects of a candidate on the shown limit, and whether its harshest level breaks any limit.
    /// </summary>
    private sealed record Probe(MapCandidate Candidate, double Removal, double Extreme, bool Breaks);
}
