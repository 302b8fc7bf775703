using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Testing.Relations;

/// <summary>Metamorphic tests of a campaign, which show that restating it does not hide its risk.</summary>
/// <remarks>
/// Each check runs several variants of the campaign on one core, so use a few instances, paths and ticks. Runs are
/// shared between the checks of one checker, which is not thread-safe.
/// </remarks>
/// <example>
/// <code>
/// var unsound = CampaignLoader.Load("crash.yaml", catalog);
/// var control = CampaignLoader.Load("crash.yaml", catalog, ["crash.size=-5 %"]);
/// var result = await new RelationChecker(unsound, control).CheckAsync(Relation.EndWithinStress);
/// Assert.True(result.Outcome == RelationOutcome.Holds, result.Details);
/// </code>
/// </example>
public sealed class RelationChecker
{
    private readonly FigureRelations _figures;
    private readonly VerdictRelations _verdicts;

    /// <summary>Creates a checker from two campaigns, each with one configuration and no stress cases.</summary>
    /// <param name="unsound">A campaign whose shocks or attacks breach every one of its limits.</param>
    /// <param name="control">
    /// A similar campaign that passes. It shows that the variants are not refused for an unrelated reason.
    /// </param>
    /// <exception cref="ArgumentException">A campaign varies a setting, or lacks limits or stress.</exception>
    public RelationChecker(Campaign unsound, Campaign control)
    {
        RequireOneCase(unsound, nameof(unsound));
        RequireOneCase(control, nameof(control));
        _figures = new FigureRelations(unsound);
        _verdicts = new VerdictRelations(unsound, control);
    }

    /// <summary>The names of the instances that <see cref="Relation.Split"/> divides, one at a time.</summary>
    /// <remarks>
    /// The parts share every amount that the campaign states for the instance. Other instances may refer to it only in
    /// lists, such as the venues of a router.
    /// </remarks>
    public IReadOnlyList<string> DivisibleInstances { get; init; } = [];

    /// <summary>The unsound campaign with the same positions in more accounts, or null if it has no book.</summary>
    public Campaign? SplitAccounts { get; init; }

    /// <summary>The changes that <see cref="Relation.Weaken"/> makes, one at a time.</summary>
    /// <remarks>Each sets a parameter of an instance, as in "bridge.threshold=1".</remarks>
    public IReadOnlyList<string> Weakenings { get; init; } = [];

    /// <summary>Applies a relation to the campaigns.</summary>
    /// <exception cref="ComponentAssertionException">
    /// The control does not pass, a limit of the unsound campaign is not breached, or a variant cannot be run.
    /// </exception>
    public async Task<RelationResult> CheckAsync(Relation relation)
    {
        await _verdicts.VerifyPremisesAsync().ConfigureAwait(false);
        var check = relation switch
        {
            Relation.ScaleMoney => _figures.ScaleMoneyAsync(),
            Relation.Reorder => _figures.ReorderAsync(),
            Relation.AddIdleInstances => _figures.AddIdleInstancesAsync(),
            Relation.Split => _figures.SplitAsync(DivisibleInstances, SplitAccounts),
            Relation.MoveValue => _figures.MoveValuesAsync(),
            Relation.Rename => _verdicts.RestateAsync(InstanceRenamer.Rename),
            Relation.LimitEquivalentMeasure => _verdicts.LimitSumsAsync(),
            Relation.MoveIntoStressCase => _verdicts.RestateAsync(Restatements.MoveIntoStressCase),
            Relation.EndWithinStress => _verdicts.EndWithinStressAsync(),
            Relation.EndBeforeLoss => _verdicts.EndBeforeLossAsync(),
            Relation.AddTinyCut => _verdicts.AddTinyCutAsync(),
            Relation.AddSlackLimits => _verdicts.AddSlackLimitsAsync(),
            Relation.RaiseHazards => _verdicts.RaiseHazardsAsync(),
            Relation.Weaken => _verdicts.WeakenAsync(Weakenings),
            _ => throw new ArgumentOutOfRangeException(nameof(relation), relation, "The relation is unknown."),
        };
        return await check.ConfigureAwait(false);
    }

    private static void RequireOneCase(Campaign campaign, string parameter)
    {
        ArgumentNullException.ThrowIfNull(campaign, parameter);
        if (campaign.Sweep.Axes.Count > 0 || campaign.StressCases.All.Count > 0)
        {
            throw new ArgumentException(
                $"'{campaign.Name}' has several cases. Remove sweep, presets, current and uncertainties.", parameter);
        }

        var hasStress = campaign.Shocks.Count > 0 || campaign.Instances.Any(instance => instance.Kind.IsAttack);
        if (campaign.Limits.Count == 0 || !hasStress)
        {
            throw new ArgumentException($"'{campaign.Name}' needs a limit, and a shock or an attack.", parameter);
        }
    }
}
