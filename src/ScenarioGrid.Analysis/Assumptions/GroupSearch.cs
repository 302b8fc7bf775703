using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Assumptions;

/// <summary>A trial that changed the results on its own.</summary>
/// <param name="Trial">The trial.</param>
/// <param name="Size">The size of its effect (see <see cref="EffectScale"/>).</param>
/// <param name="Approach">The share of the distance to a limit that it covers.</param>
internal sealed record Candidate(Trial Trial, double Size, double Approach);

/// <summary>The search for influential trials by sequential bifurcation, on a few adverse paths.</summary>
/// <remarks>
/// <para>
/// Several sets of eight paths are simulated, and the most adverse set is used for every comparison. Trials are applied
/// in groups. The group with the largest effect is halved first, so a search that runs out of budget has found the
/// largest effects. Only the first half is simulated, and the effect of the second is estimated as the difference.
/// An estimate only orders the work: a group is cleared, or a trial becomes a candidate, only by its own simulation.
/// </para>
/// <para>
/// Source: Bettonvil and Kleijnen, "Searching for important factors in simulation models with many factors: sequential
/// bifurcation", European Journal of Operational Research 96 (1997). Unlike there, the signs of the effects are
/// unknown. Increases and decreases form separate groups, so each assumption has two chances to be found.
/// </para>
/// </remarks>
internal sealed class GroupSearch(ScreenedCase screened, EffectScale scale, PathBudget budget)
{
    /// <summary>The number of paths per comparison, which is the fewest that the engine steps together.</summary>
    public const int Paths = 8;

    /// <summary>The first seed offset. The paths are independent of those that confirm the candidates.</summary>
    private const uint FirstSeedOffset = 0x5C00_0000;

    private const int MaxPathSets = 64;

    /// <summary>The approximate number of batches, which bounds the round trips to a cluster.</summary>
    private const int Batches = 16;

    /// <summary>
    /// The least priority of a second half, unless its parent has less. The first half may have hidden its effect, for
    /// example by removing the loss altogether.
    /// </summary>
    private const double HiddenEffect = 0.05;

    private readonly List<Group> _open = [];
    private readonly List<Candidate> _candidates = [];
    private readonly HashSet<Trial> _resolved = [];
    private double[] _baseline = [];
    private uint _seedOffset;

    /// <summary>The trials that have an effect on their own.</summary>
    public IReadOnlyList<Candidate> Candidates => _candidates;

    /// <summary>The trials that were simulated alone, or in a group that had no effect.</summary>
    public IReadOnlySet<Trial> Resolved => _resolved;

    /// <summary>Searches until every trial is resolved or the cases are used up.</summary>
    /// <param name="trials">The trials.</param>
    /// <param name="cases">The number of cases that may be simulated, at least 8.</param>
    public void Run(IReadOnlyList<Trial> trials, int cases)
    {
        var pathSets = Math.Clamp(cases / 10, 1, MaxPathSets);
        if (trials.Count == 0 || !ChoosePaths(pathSets))
        {
            return;
        }

        var likely = trials.Where(trial => trial.IsLikelyInfluential).ToArray();
        var others = trials.Where(trial => !trial.IsLikelyInfluential).ToLookup(trial => trial.IsIncrease);
        _open.AddRange(likely.GroupBy(trial => trial.IsIncrease).SelectMany(same => Divide([.. same], cases / 6)));
        _open.AddRange(others.SelectMany(same => Divide([.. same], cases / 8)));
        var width = _open.Count;
        var remaining = cases - pathSets;
        while (remaining > 0 && _open.Count > 0)
        {
            Group[] batch = [.. _open.OrderByDescending(group => group.Priority).Take(Math.Min(width, remaining))];
            var results = budget.Run(batch.Select(group => CreateRequest(group.NextTrials, _seedOffset)));
            foreach (var (group, result) in batch.Zip(results))
            {
                _open.Remove(group);
                Record(group, result);
            }

            remaining -= batch.Length;
            width = Math.Max(2, cases / Batches);
        }
    }

    private static IEnumerable<Group> Divide(Trial[] trials, int groups) =>
        trials.Chunk((trials.Length + groups - 1) / groups).Select(chunk => new Group(chunk, Priority: 1));

    private CaseRequest CreateRequest(Trial[] trials, uint seedOffset) => screened.CreateRequest(trials, Paths) with
    {
        SeedOffset = seedOffset,
        SkipsSplitting = true,
        KeepsTimeGrid = true,
    };

    /// <summary>Selects the most adverse set of paths. Returns false if none could be simulated.</summary>
    private bool ChoosePaths(int count)
    {
        var campaign = screened.Campaign;
        var results = budget.Run(Enumerable.Range(0, count).Select(i => CreateRequest([], FirstSeedOffset + (uint)i)));
        var sign = campaign.Objectives is [{ Maximise: true }, ..] ? 1 : -1;
        double SumLosses(CellResult result) =>
            scale.Read(result).Skip(screened.Criteria.Length).Where(double.IsFinite).Sum();
        var computed = results.Index().Where(set => set.Item.Error is null);
        var (index, worst) = computed
            .OrderBy(set => screened.GetMargin(ScreenedCase.ReadCriteria(campaign, set.Item)))
            .ThenBy(set => sign * scale.Read(set.Item)[0])
            .ThenByDescending(set => SumLosses(set.Item))
            .FirstOrDefault();
        _seedOffset = FirstSeedOffset + (uint)index;
        _baseline = worst is null ? [] : scale.Read(worst);
        return worst is not null;
    }

    private void Record(Group group, CellResult result)
    {
        var simulated = group.NextTrials;
        var rest = group.Trials[simulated.Length..];
        var response = result.Error is null ? scale.Read(result) : null;
        if (response is not null)
        {
            RecordResponse(simulated, response);
        }
        else if (simulated.Length > 1)
        {
            _open.AddRange(Divide(simulated, 2).Select(half => half with { Priority = group.Priority / 2 }));
        }

        if (rest.Length > 0)
        {
            _open.Add(response is null ? new Group(rest, group.Priority) : Subtract(group, rest, response));
        }
    }

    private void RecordResponse(Trial[] trials, double[] response)
    {
        var size = scale.GetSize(_baseline, response);
        if (size >= EffectScale.Negligible && trials.Length > 1)
        {
            _open.Add(new Group(trials, GetPriority(response), response));
            return;
        }

        _resolved.UnionWith(trials);
        if (size >= EffectScale.Negligible)
        {
            _candidates.Add(new Candidate(trials[0], size, scale.GetApproach(_baseline, response)));
        }
    }

    /// <summary>Estimates the response of the second half of a group from that of the first half.</summary>
    private Group Subtract(Group parent, Trial[] rest, double[] firstHalf)
    {
        double[] response = [.. parent.Response!.Select((whole, i) =>
            whole.Equals(firstHalf[i]) ? _baseline[i] : _baseline[i] + (whole - firstHalf[i]))];
        var priority = GetPriority(response);
        return priority > HiddenEffect
            ? new Group(rest, priority, response)
            : new Group(rest, Math.Min(HiddenEffect, parent.Priority));
    }

    private double GetPriority(double[] response) =>
        EffectScale.GetPriority(scale.GetSize(_baseline, response), scale.GetApproach(_baseline, response));

    /// <summary>Trials that are applied together.</summary>
    /// <param name="Trials">The trials.</param>
    /// <param name="Priority">The rank of the group in the queue; higher comes first.</param>
    /// <param name="Response">The simulated or estimated response, or null if the group must be simulated.</param>
    private sealed record Group(Trial[] Trials, double Priority, double[]? Response = null)
    {
        /// <summary>The trials of the next simulation: the first half if the response is known, or else all.</summary>
        public Trial[] NextTrials => Response is null ? Trials : Trials[..((Trials.Length + 1) / 2)];
    }
}
