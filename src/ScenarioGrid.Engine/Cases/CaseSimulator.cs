using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Engine.TimeSteps;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Cases;

/// <summary>The simulation of a single case, as a campaign with one cell and no stress cases.</summary>
public static class CaseSimulator
{
    private static readonly CaseMemo<ConcurrentDictionary<object, double>> Exposures = new();

    private static readonly ConditionalWeakTable<Campaign, SimulationStore> Grids = [];

    /// <summary>Simulates a case on the calling thread.</summary>
    /// <returns>
    /// Every statistic of every measure and the residuals of the objectives and limits, or the error. The cell number
    /// is 0.
    /// </returns>
    public static CellResult Run(Campaign campaign, CaseRequest request, CancellationToken cancellationToken = default)
        => CellRunner.Run(CreatePlan(campaign, request), cancellationToken: cancellationToken)[0];

    /// <summary>Creates the plan whose cell 0 has the result of <see cref="Run"/>.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="request">The case.</param>
    /// <param name="blockPaths">The block size of the sweep. A case never has larger blocks than by default.</param>
    /// <param name="store">The store of time grids, or null.</param>
    public static ScenarioPlan CreatePlan(
        Campaign campaign, CaseRequest request, int blockPaths = ScenarioPlan.DefaultBlockPaths,
        SimulationStore? store = null)
    {
        if (request.Cell is { } cell)
        {
            var (sweep, current) = campaign.Sweep.Restrict([cell], campaign.Current);
            return new ScenarioPlan(campaign with { Sweep = sweep, Current = current }, blockPaths);
        }

        var single = CreateCampaign(campaign, request, store ?? SimulationStore.None, out var probed);
        if (request.Block is { } block)
        {
            return CreateBlockPlan(single, block);
        }

        var measured = request.OmitsEstimates ? CampaignMeasures.SelectLimited(single) : single;
        var shorter = request.PrecedesShorterCase && request.Paths <= blockPaths ? request.FindShorterCase() : null;
        int CountTicksToHorizon() => single.Grid.IndexAt(campaign.Grid.Horizon);
        return new(measured, ChooseBlockPaths(request, Math.Min(blockPaths, ScenarioPlan.DefaultBlockPaths)))
        {
            Retest = request.Retest,
            ValuesFrom = request.ValuesFrom,
            ValueColumns = request.ValuesFrom is null ? [] : request.GetValueColumns(single),
            MeasuresOnlyCriteria = request.MeasuresOnlyCriteria,
            KeepsPathValues = request.KeepsPathValues || request.OmitsEstimates,
            OmitsEstimates = request.OmitsEstimates,
            Probed = probed,
            CheckedCell = request.PrecedesPeaks ? 0 : null,
            LaterMoves = request.Continuation is { IsControl: false } later ? later.Moves : null,
            LossHorizon = request is { MeasuresPeaks: true, Continuation: not null }
                ? new WorstHorizon(CountTicksToHorizon() - 1, High: 0)
                : null,
            ShorterCase = shorter is null
                ? null
                : new ShorterCase(CountTicksToHorizon(), () => CreatePlan(campaign, shorter, blockPaths, store)),
        };
    }

    /// <summary>Returns the campaign whose only cell is the requested case.</summary>
    /// <remarks>
    /// The time grid is that of the whole sweep with the overrides applied. It therefore differs from the sweep's grid
    /// only if an override changes something that the grid depends on, such as an onset or a duration. The sweep's grid
    /// is also kept if the new one would exceed the largest number of ticks. See also
    /// <see cref="CaseRequest.HasOwnTimeGrid"/>.
    /// </remarks>
    /// <exception cref="ArgumentException">An override names no input of the campaign.</exception>
    public static Campaign CreateCampaign(Campaign campaign, CaseRequest request) =>
        CreateCampaign(campaign, request, SimulationStore.None, out _);

    /// <summary>Returns the result of <see cref="Run"/>, given the values of all paths.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="request">A request for statistics.</param>
    /// <param name="columns">The values of the measures of <see cref="CaseRequest.GetValueColumns"/>.</param>
    internal static CellResult Evaluate(Campaign campaign, CaseRequest request, IReadOnlyList<double[]> columns)
    {
        // Choosing a time grid starts the scenario, and a tactic has the same grid in all its checks.
        var grids = Grids.GetValue(campaign, _ => SimulationStore.CreateInMemory());
        var plan = CreatePlan(campaign, request, store: grids);
        var undefined = new double[request.Paths];
        Array.Fill(undefined, double.NaN);
        double[][] values = [.. plan.Campaign.Measures.Select(m => m.IsSum ? new double[request.Paths] : undefined)];
        foreach (var (measure, column) in request.GetValueColumns(plan.Campaign).Zip(columns))
        {
            values[measure] = column;
        }

        // A sum that no criterion uses has values all the same, if its terms have.
        plan.ComputeSums(plan.Cells.Settings(0), values, first: 0, request.Paths);
        var sequence = new StressCaseSequence(plan, cell: 0, values);
        sequence.Exposure.Shared = Exposures.GetOrAdd(campaign, request, () => []);
        sequence.Advance();
        return sequence.Complete();
    }

    /// <summary>Returns a smaller block for a range that starts inside a block, unless that costs more.</summary>
    private static int ChooseBlockPaths(CaseRequest request, int blockPaths)
    {
        var first = request.ValuesFrom ?? 0;
        var repeatedPaths = first % blockPaths;
        var aligned = first & -first;
        if (repeatedPaths == 0 || aligned < Vec.MaxWidth || aligned > blockPaths)
        {
            return blockPaths;
        }

        var blocks = (request.Paths - first + aligned - 1) / aligned;
        return blocks * DivisionPolicy.OverheadPaths <= repeatedPaths ? aligned : blockPaths;
    }

    private static Campaign CreateCampaign(
        Campaign campaign, CaseRequest request, SimulationStore store, out ProbedInstances? probed)
    {
        var overridden = request.Overrides.ToLookup(input => input.Key, input => input.Value, StringComparer.Ordinal);
        double Override(Axis axis, double value) => overridden[axis.Name].LastOrDefault(value);

        campaign = request.IncludesUnstoredMeasures ? campaign.WithAllMeasures() : campaign;
        campaign = DetachOverridden(campaign, overridden);
        Axis[] axes = [.. campaign.Sweep.Axes.Concat(campaign.StressCases.Axes).Take(request.Settings.Length)];
        double[] settings = [.. axes.Zip(request.Settings, Override)];
        if (request.Isolated is { } isolated)
        {
            // The member comes last, so that it also sets an instance which it shares with others through a slot.
            var group = axes[isolated.Axis];
            var members = group.Group!.ToLookup(member => member.Name == isolated.Name);
            axes = [.. axes, group with { Group = [.. members[true]] }];
            axes[isolated.Axis] = group with { Group = [.. members[false]] };
            settings = [.. settings, settings[isolated.Axis]];
            settings[isolated.Axis] = isolated.OthersLevel;
        }

        var design = axes.Any(axis => axis.IsSwept) ? Design.LatinHypercube : Design.Grid;
        var changed = ApplyOverrides(campaign, request, Override);
        probed = null;
        if (request is { Overrides.Count: > 0, KeepsTimeGrid: false })
        {
            // An isolated member has an axis that the sweep lacks.
            var ownCase = request is { HasOwnTimeGrid: true, Isolated: null }
                ? new ProbedCase(settings, request.Paths)
                : null;
            changed = StoredGrids.Reschedule(changed, ownCase, store, out probed);
        }

        changed = WorstValues.Apply(changed, request, axes, settings);
        return (request.Continuation?.ApplyTo(changed, store) ?? changed) with
        {
            Sweep = new Sweep(axes, design, Points: 1) { ExtraCells = [settings], Only = [1] },
            Current = null,
            StressCases = StressCaseSet.None with { BaseUsesMedians = campaign.UsesMedians(request.Settings) },
            Seed = unchecked(campaign.Seed + request.SeedOffset),
            Paths = request.Paths,
        };
    }

    private static ScenarioPlan CreateBlockPlan(Campaign single, BlockRequest block)
    {
        var campaign = single with { Grid = block.Grid ?? single.Grid };
        var observed = block.MonitorsService ? ServiceMonitor.AddTo(campaign) : campaign;
        var paddedPaths = (single.Paths + Vec.MaxWidth - 1) / Vec.MaxWidth * Vec.MaxWidth;
        var blockPaths = block.ScreensMarkets ? MarketScreening.BlockPaths : paddedPaths;
        return new ScenarioPlan(observed, blockPaths, block.OmitsFeedback) { Block = block };
    }

    private static Campaign ApplyOverrides(Campaign campaign, CaseRequest request, Func<Axis, double, double> getValue)
    {
        if (request.Overrides.Count == 0)
        {
            return campaign;
        }

        // The value of an axis takes precedence over that of an instance, so the axes must include the overrides too.
        var sweep = campaign.Sweep;
        var stressCases = campaign.StressCases;
        double[] cell = [.. sweep.Axes.Zip(request.Settings, getValue)];
        var isSameCell = cell.SequenceEqual(request.Settings.Take(cell.Length));
        return SetInputs(campaign, request.Overrides) with
        {
            Sweep = isSameCell ? sweep : sweep with { ExtraCells = [.. sweep.ExtraCells, cell] },
            StressCases = stressCases with { BaseValues = [.. stressCases.Axes.Zip(stressCases.BaseValues, getValue)] },
        };
    }

    /// <summary>Replaces inputs in one pass, because a draw of the assumed inputs has many per instance.</summary>
    private static Campaign SetInputs(Campaign campaign, IReadOnlyList<InputOverride> overrides)
    {
        InstanceSpec[] instances = [.. campaign.Instances];
        CrisisSpec[] crises = [.. campaign.Crises];
        ShockSpec[] shocks = [.. campaign.Shocks];
        var positions = instances.Index().ToDictionary(pair => pair.Item.Name, pair => pair.Index);
        foreach (var input in overrides)
        {
            if (positions.TryGetValue(input.Owner, out var position))
            {
                var instance = instances[position];
                instances[position] = SetParameter(instance.Kind, instance.Values, input) is { } values
                    ? instance with { Values = values }
                    : instance with { Time = SetTime(instance.Time, input) };
            }
            else if (Array.FindIndex(shocks, spec => spec.Name == input.Owner) is >= 0 and var shockPosition)
            {
                var shock = shocks[shockPosition];
                shocks[shockPosition] = SetParameter(shock.Kind, shock.Values, input) is { } values
                    ? shock with { Values = values }
                    : shock with { Time = SetTime(shock.Time, input) };
            }
            else
            {
                position = Array.FindIndex(crises, spec => spec.Name == input.Owner);
                var crisis = position >= 0 ? crises[position] : throw CreateUnknownInputError(input);
                crises[position] = crisis with { Time = SetTime(crisis.Time, input) };
            }
        }

        return campaign with { Instances = instances, Crises = crises, Shocks = shocks };
    }

    /// <summary>Returns a changed copy of the values, or null if the input is not a parameter of the kind.</summary>
    private static double[]? SetParameter(ComponentKind kind, double[] values, InputOverride input)
    {
        var parameter = kind.IndexOf(input.Name);
        return parameter < 0 ? null : [.. values.AsSpan(..parameter), input.Value, .. values.AsSpan(parameter + 1)];
    }

    private static StressTime SetTime(StressTime? time, InputOverride input) =>
        time is not null && StressTime.Fields.ToList().IndexOf(input.Name) is >= 0 and var field
            ? time.With(field, input.Value)
            : throw CreateUnknownInputError(input);

    private static ArgumentException CreateUnknownInputError(InputOverride input) =>
        new($"The campaign has no input {input.Key}.", nameof(input));

    /// <summary>Removes overridden settings from their groups, whose levels would otherwise take precedence.</summary>
    private static Campaign DetachOverridden(Campaign campaign, ILookup<string, double> keys)
    {
        Axis Detach(Axis axis) => axis with { Group = axis.Group?.Where(m => !keys.Contains(m.Name)).ToArray() };
        return campaign with
        {
            Sweep = campaign.Sweep with { Axes = [.. campaign.Sweep.Axes.Select(Detach)] },
            StressCases = campaign.StressCases with { Axes = [.. campaign.StressCases.Axes.Select(Detach)] },
        };
    }
}
