using System.Collections.Frozen;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>Everything on which the paths of a case depend, apart from its settings.</summary>
/// <remarks>
/// Every sweep and every request is simulated from this alone, with or without a store, and all of it is hashed. What
/// is missing here can therefore not affect a value. A new field of a campaign is here, unless it is removed below.
/// </remarks>
/// <param name="Campaign">The campaign without its criteria, measures, labels, levels and sample sizes.</param>
/// <param name="LaterMoves">See <see cref="ScenarioPlan.LaterMoves"/>.</param>
/// <param name="OmitsFeedback">See <see cref="ScenarioPlan.OmitsFeedback"/>.</param>
/// <param name="CreditScopes">See <see cref="ScenarioPlan.CreditScopes"/>.</param>
internal sealed record SimulationInput(
    Campaign Campaign, LaterMoves? LaterMoves, bool OmitsFeedback, IReadOnlyList<CreditScope?> CreditScopes)
{
    /// <summary>The request for a block, without its range of paths, or null.</summary>
    public BlockRequest? Block { get; init; }

    /// <summary>Returns what a case of a plan simulates.</summary>
    /// <param name="plan">The plan.</param>
    /// <param name="settings">The settings of the case.</param>
    /// <param name="omittedAxes">The result of <see cref="DeclaredLevels.Find"/>.</param>
    public static SimulationInput Create(ScenarioPlan plan, double[] settings, ulong omittedAxes)
    {
        var axes = DeclaredLevels.Omit(plan.Axes.Take(settings.Length), omittedAxes);
        var campaign = RemoveQuestion(plan.Campaign) with
        {
            Sweep = Sweep.None with { Axes = Array.ConvertAll(axes, RemoveLevels) },
            StressCases = StressCaseSet.None,
        };
        return new SimulationInput(campaign, plan.LaterMoves, plan.OmitsFeedback, plan.GetCreditScopes(settings));
    }

    /// <summary>Returns a port's measure without what cannot affect its values.</summary>
    /// <remarks>The size of a bound matters only for a measure that is limited from both sides.</remarks>
    public static MeasureSpec RemoveLimit(MeasureSpec measure)
    {
        var horizon = measure.WorstHorizon switch
        {
            { Low: double.NegativeInfinity } upper => upper with { High = 0 },
            { High: double.PositiveInfinity } lower => lower with { Low = 0 },
            var other => other,
        };
        return measure with { WorstHorizon = horizon, CountsFreeCredit = false };
    }

    /// <summary>Creates the plan that simulates this input.</summary>
    /// <param name="source">The plan from which it was made. It lends only what saves work.</param>
    /// <param name="measures">The measures to observe. None of them affects a path or another measure.</param>
    public ScenarioPlan CreatePlan(ScenarioPlan source, IReadOnlyList<MeasureSpec> measures)
    {
        var campaign = Campaign with
        {
            Measures = measures,
            Paths = Block is null ? 0 : source.Campaign.Paths,
            LoadedWiring = source.WiringVariants.Declared,
        };
        return new ScenarioPlan(campaign, source.BlockPaths, OmitsFeedback)
        {
            LaterMoves = LaterMoves, CreditScopes = CreditScopes, Probed = source.Probed,
        };
    }

    /// <summary>Returns the key of the input, or null if a part of it cannot be hashed.</summary>
    public SimulationKey? ComputeKey() => SimulationKey.Create(Campaign, this);

    /// <summary>Returns a campaign without its criteria, measures, labels and sample sizes.</summary>
    /// <remarks>The kinds of the instances contain the data of the tables, and the instances name their hashes.
    /// </remarks>
    public static Campaign RemoveQuestion(Campaign campaign) => RemoveNotes(campaign) with
    {
        Paths = 0,
        ExtraPaths = null,
        IsExhaustive = false,
        Sweep = campaign.Sweep with
        {
            Axes = [.. campaign.Sweep.Axes.Select(RemoveLabel)], Only = null, Presets = [], OmitsProposal = false,
        },
        Current = null,
        StressCases = campaign.StressCases with { Axes = [.. campaign.StressCases.Axes.Select(RemoveLabel)] },
        Assumptions = [],
        Objectives = [],
        Limits = [],
        Costs = [],
        Measures = [],
        UnstoredMeasures = [],
        Statistics = [],
        Tables = TableSet.Empty,
        LoadedWiring = null,
    };

    private static Campaign RemoveNotes(Campaign campaign) => campaign with
    {
        Name = "",
        Description = "",
        Text = "",
        IsDraft = false,
        MissingInputs = [],
        Adjustments = [],
        Snapshots = [],
        Warnings = [],
        InputLabels = FrozenDictionary<string, string>.Empty,
        Goals = FrozenDictionary<string, MeasureGoal>.Empty,
    };

    private static Axis RemoveLabel(Axis axis) => axis with { Label = "", MaxStep = null };

    private static Axis RemoveLevels(Axis axis) => RemoveLabel(axis) with
    {
        Group = axis.Group?.Select(RemoveLevels).ToArray(),
        Unscaled = [],
        Levels = 1,
        ListedLevels = null,
        LevelLabels = null,
        ExtraLabels = FrozenDictionary<double, string>.Empty,
        From = 0,
        To = 0,
        Scale = AxisScale.Linear,
        Digits = null,
        Suffix = new("", 1),
        IsSwept = false,
    };
}
