using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Tactics;

/// <summary>One attack against one configuration in one case.</summary>
/// <param name="Campaign">The campaign.</param>
/// <param name="Cell">The number of the cell.</param>
/// <param name="Settings">The settings of the cell, followed by those of the stress case, if any.</param>
/// <param name="AttackIndex">The index of the attack among the instances.</param>
/// <param name="Paths">The number of paths on which a tactic must pass, as in the sweep.</param>
internal sealed record AttackTarget(Campaign Campaign, long Cell, double[] Settings, int AttackIndex, int Paths)
{
    /// <summary>The factor by which the paths of an undecided tactic grow.</summary>
    private const int PathGrowth = 4;

    /// <summary>The name of the stress case, or null for the base case.</summary>
    public string? StressCase { get; init; }

    /// <summary>The verdicts of the limits in the sweep, or empty if the sweep did not contain the case.</summary>
    public IReadOnlyList<LimitVerdict> SweptLimits { get; init; } = [];

    /// <summary>The limits that also fail without the attack, by index. They cannot count against a tactic.</summary>
    public IReadOnlyList<int> IgnoredLimits { get; init; } = [];

    /// <summary>
    /// For each limit, the relative violation that sampling error could explain without the attack. A tactic that
    /// stays within it leaves the limit undecided. It is empty if no limit is in doubt.
    /// </summary>
    public IReadOnlyList<double> UnrelatedViolations { get; init; } = [];

    /// <summary>True if the horizon cut off the tactic in the file during the sweep.</summary>
    public bool IsWrittenTooLate { get; init; }

    /// <summary>The seed offset of the search. Tactics are confirmed with the next one.</summary>
    public uint SeedOffset { get; init; } = 1000;

    public InstanceSpec Attack => Campaign.Instances[AttackIndex];

    public TacticSpace Space => field ??= new TacticSpace(Campaign, Settings, AttackIndex);

    /// <summary>The most paths for an undecided tactic. More than the sweep's help only if the sweep passed.</summary>
    public int MaxPaths => SweptLimits.Any(limit => limit.Verdict != Verdict.Pass)
        ? Paths
        : Math.Max(PathGrowth * Paths, Campaign.Paths);

    /// <summary>Returns the numbers of paths at which a tactic is tested while it is undecided.</summary>
    public int[] GetStages()
    {
        List<int> stages = [Paths];
        while (stages[^1] < MaxPaths)
        {
            stages.Add(Math.Min(PathGrowth * stages[^1], MaxPaths));
        }

        return [.. stages];
    }

    /// <summary>The indices of the uncertainties that differ from the base case.</summary>
    public IEnumerable<int> ChangedUncertainties => Settings.Skip(Campaign.Sweep.Axes.Count).Index()
        .Where(setting => setting.Item != Campaign.StressCases.BaseValues[setting.Index])
        .Select(setting => setting.Index);

    /// <summary>False if the attack has a severity of 0 in this case, so that it never begins.</summary>
    public bool IsActive => new ScenarioPlan(Campaign).GetSchedule(Settings).Of(Attack.Name).Severity > 0;

    /// <summary>Returns the attack with each uncertainty in turn at each of its other levels.</summary>
    /// <remarks>The cases are named after their changes, because trials are identified by the name.</remarks>
    public IEnumerable<AttackTarget> GetNeighbours()
    {
        var cases = Campaign.StressCases;
        var listed = cases.All.Where(stressCase => stressCase.Uncertainty >= 0).Select(stressCase =>
            (Index: stressCase.Uncertainty, Item: stressCase.Settings![stressCase.Uncertainty]));
        var levels = cases.BaseValues.Index().Concat(listed).Where(level => level.Item != GetLevel(level.Index));
        foreach (var (uncertainty, level) in levels)
        {
            double[] settings = [.. Settings];
            settings[Campaign.Sweep.Axes.Count + uncertainty] = level;
            yield return new AttackTarget(Campaign, Cell, settings, AttackIndex, Paths)
            {
                StressCase = FormattableString.Invariant($"{StressCase}, {cases.Axes[uncertainty].Name} {level}"),
            };
        }
    }

    /// <summary>Returns the attack against a cell in the base case.</summary>
    public static AttackTarget InBaseCase(DecisionState state, CellResult result, int attack) =>
        new(state.Campaign, result.Cell, state.Grid.Settings(result.Cell), attack, result.Paths)
        {
            SweptLimits = Frontier.EvaluateCell(state.Campaign, state.Grid, result).Limits,
            IsWrittenTooLate = AttackFeasibility.IsTooLate(state.Campaign, result, state.Campaign.Instances[attack]),
        };

    /// <summary>Returns the attack against a cell in each stress case that does not fail, most severe first.</summary>
    /// <remarks>
    /// Cases that change more uncertainties come first, because the sweep's margins reflect only the tactic in the
    /// file. The smallest margin and then the last position decide among the rest.
    /// </remarks>
    public static IEnumerable<AttackTarget> InStressCases(DecisionState state, CellResult result, int attack)
    {
        var campaign = state.Campaign;
        var cell = state.Grid.Settings(result.Cell);
        var baseCase = result.GetBaseCriteria(campaign);
        var targets = new List<AttackTarget>();
        foreach (var (index, estimates) in result.StressCases.Index())
        {
            double[] settings = [.. cell, .. StressCaseSettings.Get(campaign, index, baseCase, result.StressCases)];
            targets.Insert(0, new AttackTarget(campaign, result.Cell, settings, attack, estimates.Max(e => e.Paths))
            {
                StressCase = campaign.StressCases.All[index].Name,
                SweptLimits = StressCaseVerdict.Evaluate(campaign, estimates),
            });
        }

        return targets.Where(target => target.Paths > 0 && target.SweptLimits.All(l => l.Verdict != Verdict.Fail))
            .OrderByDescending(target => target.ChangedUncertainties.Count())
            .ThenBy(target => target.SweptLimits.Min(limit => limit.Margin))
            .Where(target => target.IsActive);
    }

    private double GetLevel(int uncertainty) => Settings[Campaign.Sweep.Axes.Count + uncertainty];
}
