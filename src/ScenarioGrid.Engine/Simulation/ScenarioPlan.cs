using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>
/// The execution plan of a campaign. It holds the wiring, random keys and correlations that all cells share, and
/// derives the parameter values of each cell.
/// </summary>
public sealed class ScenarioPlan
{
    /// <summary>
    /// Default number of paths stepped together. It is small enough for a block's state to fit in the fastest CPU
    /// caches.
    /// </summary>
    public const int DefaultBlockPaths = 64;

    /// <summary>Description of the valid block sizes, for error messages.</summary>
    public const string BlockSizeRule = "a multiple of 8 between 8 and 65536";

    private readonly StressTimes _times;

    /// <summary>Every single setting that varies, with the position of its axis.</summary>
    private readonly (int Position, Axis Axis)[] _members;

    /// <summary>The same settings by the name of their owner, or null if one reaches its owner through a slot.
    /// </summary>
    private readonly ILookup<string, (int Position, Axis Axis)>? _membersByOwner;

    private readonly bool _sweepsSchedule;
    private readonly double[][] _cholesky;
    private readonly Lazy<MeasureFacts> _facts;
    private readonly Lazy<ILookup<int, int>> _measuresByCase;

    /// <summary>The plan of each named case, once it has been asked for.</summary>
    private readonly ScenarioPlan?[] _cases;

    /// <summary>What the base cases and the stress cases simulate, once it has been asked for.</summary>
    private readonly SimulatedColumns?[] _columns = new SimulatedColumns?[2];

    /// <summary>The shocks that occur in this plan with their timing, if no axis changes it.</summary>
    private (ShockSpec Spec, EffectiveStress Timing)[]? _occurring;

    /// <param name="campaign">The campaign.</param>
    /// <param name="blockPaths">The number of paths stepped together.</param>
    /// <param name="withoutFeedback">True to fill forced sales without price impact.</param>
    public ScenarioPlan(Campaign campaign, int blockPaths = DefaultBlockPaths, bool withoutFeedback = false)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(blockPaths, Vec.MaxWidth);
        ArgumentOutOfRangeException.ThrowIfNotEqual(blockPaths % Vec.MaxWidth, 0);
        Campaign = campaign;
        BlockPaths = blockPaths;
        OmitsFeedback = withoutFeedback;
        Cells = new CellGrid(campaign.Sweep, campaign.Seed);
        Keys = campaign.Instances.Select(i => PhiloxKey.Create(campaign.Seed, i.Name)).ToArray();
        SharedKey = PhiloxKey.Create(campaign.Seed, "");
        FactorPorts = campaign.Instances
            .SelectMany((spec, i) => spec.Kind.Ports
                .Select((p, port) => (p.Kind, Address: new LaneAddress(i, port, 0))))
            .Where(p => p.Kind == LaneKind.Factor).Select(p => p.Address).ToArray();
        _times = StressTimes.Of(campaign);
        Axes = [.. Cells.Axes, .. campaign.StressCases.Axes];
        _members = [.. Axes.Index().SelectMany(a => a.Item.Group ?? [a.Item], (a, member) => (a.Index, member))];
        var setsOccupant = _members.Any(member => member.Axis.Target == AxisTarget.SlotParameter);
        _membersByOwner = setsOccupant ? null : _members.ToLookup(member => member.Axis.Owner, StringComparer.Ordinal);
        _sweepsSchedule = Axes.Any(a => a.Target == AxisTarget.Schedule);
        WiringVariants = new WiringVariants(campaign, Axes, withoutFeedback);
        _cholesky = ComputeCholeskyFactor(campaign.Correlations, []);
        IsUsedByCriteria = FindMeasuresOfCriteria(campaign);
        HasValidDeclaredValues = new bool[campaign.Instances.Count];
        _facts = new(() => new MeasureFacts(campaign), LazyThreadSafetyMode.PublicationOnly);
        _measuresByCase = new(() => campaign.Measures.Index().Where(measure => !measure.Item.IsSum)
            .ToLookup(measure => measure.Item.Case, measure => measure.Index));
        CheckedCell = campaign.JudgedProposal;
        _cases = new ScenarioPlan?[campaign.NamedCases.Count];
    }

    /// <summary>Returns true if the number is a valid block size (see <see cref="BlockSizeRule"/>).</summary>
    public static bool IsValidBlockSize(int paths) => paths is >= 8 and <= 65_536 && paths % Vec.MaxWidth == 0;

    public Campaign Campaign { get; }

    public CellGrid Cells { get; }

    /// <summary>
    /// The axes in the order of a settings array: first the swept axes, then the uncertainties. An array without values
    /// for the uncertainties describes the base case.
    /// </summary>
    public IReadOnlyList<Axis> Axes { get; }

    /// <summary>The wiring and instance substitutions for each cell and stress case.</summary>
    public WiringVariants WiringVariants { get; }

    /// <summary>Number of paths in a full block.</summary>
    public int BlockPaths { get; }

    /// <summary>Number of blocks per cell.</summary>
    public int Blocks => (Campaign.Paths + BlockPaths - 1) / BlockPaths;

    /// <summary>The key of each instance's own random numbers, in tick order.</summary>
    public PhiloxKey[] Keys { get; }

    /// <summary>The key of the random numbers that all instances share.</summary>
    public PhiloxKey SharedKey { get; }

    /// <summary>The ports that receive correlated normal variates, in the order of the correlation matrix.</summary>
    public LaneAddress[] FactorPorts { get; }

    /// <summary>True if even the base case computes only the measures that objectives and limits use.</summary>
    public bool MeasuresOnlyCriteria { get; init; }

    /// <summary>True if results include <see cref="CellResult.PathValues"/>.</summary>
    public bool KeepsPathValues { get; init; }

    /// <summary>True if results consist of <see cref="CellResult.PathValues"/>, without any estimates.</summary>
    internal bool OmitsEstimates { get; init; }

    /// <summary>The instances that were built to choose the grid of the only case, or null.</summary>
    internal ProbedInstances? Probed { get; init; }

    /// <summary>The stress case in which <see cref="PathTrace"/> replays paths, or null for the base case.</summary>
    public StressCase? TracedCase { get; init; }

    /// <summary>The index of the named case whose stresses occur, or null if those of all cases do.</summary>
    /// <remarks>The time grid and the delays follow from all stresses together, but no path is stepped so.</remarks>
    public int? NamedCase { get; private set; }

    /// <summary>True if the plan is only started and never stepped, so that the length of its ticks is free.</summary>
    internal bool HasProvisionalGrid { get; init; }

    /// <summary>The cell whose peaks a check will probably read, or null.</summary>
    internal long? CheckedCell { get; init; }

    /// <summary>The test of which the only cell is a later stage, or null.</summary>
    internal SequentialTest? Retest { get; init; }

    /// <summary>The first path whose values are the result of the only cell, or null to compute statistics.</summary>
    internal int? ValuesFrom { get; init; }

    /// <summary>The first path that is simulated. It starts a block, and the buffers of values.</summary>
    internal int FirstSimulatedPath => (ValuesFrom ?? 0) / BlockPaths * BlockPaths;

    /// <summary>The indices of the measures whose values are returned.</summary>
    internal int[] ValueColumns { get; init; } = [];

    /// <summary>The block whose values are the result of the only cell, or null to compute statistics.</summary>
    internal BlockRequest? Block { get; init; }

    /// <summary>The markets that keep moving after <see cref="Campaign.CalmFrom"/>, or null.</summary>
    internal LaterMoves? LaterMoves { get; init; }

    /// <summary>The case that the only block of a continuation also finishes and stores, or null.</summary>
    internal ShorterCase? ShorterCase { get; init; }

    /// <summary>How a continued case would read a loss with an upper limit, or null in any other case.</summary>
    internal WorstHorizon? LossHorizon { get; init; }

    /// <summary>True if forced sales are filled without price impact.</summary>
    internal bool OmitsFeedback { get; }

    /// <summary>The result of <see cref="GetCreditScopes"/> in a plan without limits, or else null.</summary>
    internal IReadOnlyList<CreditScope?>? CreditScopes { get; init; }

    /// <summary>For each measure, true if an objective or a limit depends on it.</summary>
    internal bool[] IsUsedByCriteria { get; }

    /// <summary>For each instance, true once the values in the file are known to meet its constraints.</summary>
    internal bool[] HasValidDeclaredValues { get; }

    internal MeasureFacts Facts => _facts.Value;

    internal DeclaredLevels DeclaredLevels => field ??= new DeclaredLevels(this);

    /// <summary>The indices of the measures that are read from ports in the named case, in ascending order.</summary>
    internal IEnumerable<int> PortMeasures => _measuresByCase.Value[NamedCase ?? 0];

    /// <summary>True if lenders and exchanges add their <see cref="FreeCredit"/> to their peak bad debt.</summary>
    internal bool CountsFreeCredit =>
        Block is { ReportsCredit: true } || Campaign.Measures.Any(measure => measure.CountsFreeCredit);

    /// <summary>Returns the scope of each instance that counts <see cref="FreeCredit"/>. It is empty if none does.
    /// </summary>
    internal IReadOnlyList<CreditScope?> GetCreditScopes(double[] settings) =>
        CreditScopes ?? (CountsFreeCredit ? new CreditSetup(this, settings).ListScopes() : []);

    /// <summary>Returns what a case simulates. Only the scopes of free credit depend on its values.</summary>
    internal SimulatedColumns GetColumns(double[] settings)
    {
        var isStressCase = settings.Length > Cells.Axes.Count;
        ref var known = ref _columns[isStressCase ? 1 : 0];
        var columns = known ?? new SimulatedColumns(this, isStressCase);
        known ??= CountsFreeCredit ? null : columns;
        return columns;
    }

    /// <summary>Returns, for each measure, true if an objective or a limit depends on it.</summary>
    internal static bool[] FindMeasuresOfCriteria(Campaign campaign)
    {
        HashSet<int> used = [.. campaign.Objectives.Select(o => o.Measure), .. campaign.Limits.Select(l => l.Measure)];
        used.UnionWith([.. campaign.Measures.Where((_, m) => used.Contains(m)).SelectMany(sum => sum.Terms)]);
        return [.. campaign.Measures.Select((_, measure) => used.Contains(measure))];
    }

    /// <summary>Returns the plan in which only the stresses of one named case occur.</summary>
    public ScenarioPlan InCase(int namedCase)
    {
        if (_cases[namedCase] is { } known)
        {
            return known;
        }

        var plan = (ScenarioPlan)MemberwiseClone();
        plan.NamedCase = namedCase;
        plan._occurring = null;
        Volatile.Write(ref _cases[namedCase], plan);
        return plan;
    }

    /// <summary>Returns true if a measure is read from a port in the named case of this plan.</summary>
    internal bool Reads(MeasureSpec measure) => !measure.IsSum && measure.Case == (NamedCase ?? 0);

    /// <summary>Returns the settings of a cell in <see cref="TracedCase"/>.</summary>
    public double[] GetTracedSettings(long cell) => [.. Cells.Settings(cell), .. TracedCase?.Settings ?? []];

    /// <summary>Returns the Cholesky factor of a cell's correlation matrix.</summary>
    public double[][] GetCholeskyFactor(double[] settings)
    {
        var isChanged = Axes.Take(settings.Length).Any(axis => axis.Target == AxisTarget.Correlation);
        return isChanged || WiringVariants.HasSubstitutes(settings)
            ? ComputeCholeskyFactor(GetCorrelations(settings), settings)
            : _cholesky;
    }

    /// <summary>Returns the correlations between the markets in a cell.</summary>
    internal CorrelationSpec[] GetCorrelations(double[] settings)
    {
        var pairs = Campaign.Correlations.ToArray();
        foreach (var (axis, value) in Axes.Zip(settings).Where(a => a.First.Target == AxisTarget.Correlation))
        {
            pairs[axis.Parameter] = pairs[axis.Parameter] with { Value = value };
        }

        return pairs;
    }

    private double[][] ComputeCholeskyFactor(IReadOnlyList<CorrelationSpec> pairs, double[] settings) =>
        CorrelationMatrix.CholeskyFactor(Correlation.BuildMatrix(
            [.. FactorPorts.Select(p => WiringVariants.GetFactorName(p.Instance, settings))], pairs))
        ?? throw new InvalidOperationException("the correlation matrix was not checked before the plan was made");

    /// <summary>Returns the number of paths in a block, rounded up to whole vectors.</summary>
    /// <param name="block">The index of the block.</param>
    /// <param name="casePaths">The number of paths of the case, or null for the campaign's largest number.</param>
    public int GetPaddedPathCount(int block, int? casePaths = null)
    {
        var paths = Math.Min(BlockPaths, (casePaths ?? Campaign.Paths) - block * BlockPaths);
        return (paths + Vec.MaxWidth - 1) / Vec.MaxWidth * Vec.MaxWidth;
    }

    /// <summary>Returns the parameter values of an instance in a cell.</summary>
    public double[] GetParameterValues(int instance, double[] settings) =>
        GetParameterValues(Campaign.Instances[instance], settings);

    private double[] GetParameterValues(InstanceSpec spec, double[] settings)
    {
        WorkBudget.Check();
        var values = spec.Values;
        foreach (var (position, axis) in _membersByOwner?[spec.Name] ?? _members)
        {
            var parameter = position < settings.Length ? FindParameter(axis, spec, settings) : -1;
            if (parameter >= 0)
            {
                values = ReferenceEquals(values, spec.Values) ? [.. values] : values;
                values[parameter] = axis.Factor * settings[position];
            }
        }

        return values;
    }

    /// <summary>Returns the index of the instance's parameter that an axis sets, or -1 if it sets none.</summary>
    internal int FindParameter(Axis axis, InstanceSpec spec, double[] settings) => axis.Target switch
    {
        AxisTarget.Instance when axis.Owner == spec.Name => axis.Parameter,
        AxisTarget.SlotParameter when WiringVariants.ResolveInstance(axis.Owner, settings) == spec.Name =>
            spec.Kind.IndexOf(axis.Field),
        _ => -1,
    };

    /// <summary>
    /// Returns the parameter values and onset of an attack in a cell. The attacker's resources are multiplied by the
    /// severity. An attack with severity 0 never begins.
    /// </summary>
    /// <param name="instance">Index of the attack.</param>
    /// <param name="settings">The cell's settings.</param>
    /// <param name="times">The cell's stress schedule.</param>
    public (double[] Values, double Onset) GetAttackParameters(int instance, double[] settings, StressTimes times) =>
        GetAttackParameters(Campaign.Instances[instance], settings, times);

    /// <summary>Returns the same for an attack of the campaign whose declared values may have been replaced.</summary>
    internal (double[] Values, double Onset) GetAttackParameters(
        InstanceSpec spec, double[] settings, StressTimes times)
    {
        var timing = times.Of(spec.Name);
        var values = GetParameterValues(spec, settings);
        var scaledValues = values.Zip(spec.Kind.Parameters, (value, parameter) =>
            parameter is { Role: ParameterRole.Resource, Unit: not null } && value is not Quantity.None
                ? Math.Min(value * timing.Severity, parameter.High)
                : value);
        return ([.. scaledValues], timing.Severity > 0 ? timing.Onset : double.PositiveInfinity);
    }

    /// <summary>Returns the shocks of a cell.</summary>
    public IReadOnlyList<ShockSchedule.Entry> GetShocks(double[] settings)
    {
        if (Campaign.Shocks.Count == 0 && Campaign.CalmFrom is null)
        {
            return [];
        }

        var times = GetSchedule(settings);
        var shocks = Campaign.Shocks.SelectMany(
            s => s.Targets, (s, target) => CreateShockEntry(s, target, times.Of(s.Name), settings));
        return [.. CalmPeriod.AddTo(shocks, Campaign, LaterMoves)];
    }

    /// <summary>Returns the shocks of a cell without those of severity 0, such as those of other named cases.</summary>
    internal IReadOnlyList<ShockSchedule.Entry> GetOccurringShocks(double[] settings)
    {
        var occurring = _occurring;
        if (occurring is null)
        {
            var times = GetSchedule(settings);
            var timed = Campaign.Shocks.Select(spec => (Spec: spec, Timing: times.Of(spec.Name)));
            occurring = [.. timed.Where(shock => shock.Timing.Severity != 0)];
            _occurring = _sweepsSchedule ? null : occurring;
        }

        var shocks = occurring.SelectMany(
            s => s.Spec.Targets, (s, target) => CreateShockEntry(s.Spec, target, s.Timing, settings));
        return [.. CalmPeriod.AddTo(shocks, Campaign, LaterMoves)];
    }

    /// <summary>Returns the stress schedule of a cell.</summary>
    public StressTimes GetSchedule(double[] settings)
    {
        var times = _times;
        if (_sweepsSchedule)
        {
            var swept = Axis.Assign(Axes, settings).Where(a => a.Axis.Target == AxisTarget.Schedule);
            times = times.With(swept.Select(a => new ScheduleChange(a.Axis.Owner, a.Axis.Parameter, a.Value)));
        }

        times = NamedCase is { } index ? times.In(Campaign.NamedCases[index]) : times;
        return Campaign.OmitsStress ? times.WithoutStress() : times;
    }

    /// <summary>
    /// Returns the onset of a stress schedule entry on one path, in seconds from the start. It includes the random
    /// jitter and waiting time.
    /// </summary>
    public double GetOnset(EffectiveStress timing, int path)
    {
        ArgumentNullException.ThrowIfNull(timing);
        var tick = new Tick(0, 1, 1, path / Vec.Width * Vec.Width, Vec.Width, SharedKey, SharedKey);
        return timing.Onset + ShockSchedule.DrawDelay(GetRandomDelays(timing), tick, 0)[path % Vec.Width];
    }

    /// <summary>Returns the parameter values of a shock in a cell.</summary>
    public double[] GetParameterValues(ShockSpec spec, double[] settings)
    {
        ArgumentNullException.ThrowIfNull(spec);
        ArgumentNullException.ThrowIfNull(settings);
        WorkBudget.Check();
        var values = (double[])spec.Values.Clone();
        foreach (var (position, axis) in _membersByOwner?[spec.Name] ?? _members)
        {
            if (position < settings.Length && axis.Target == AxisTarget.Shock && axis.Owner == spec.Name)
            {
                values[axis.Parameter] = axis.Factor * settings[position];
            }
        }

        return values;
    }

    private ShockSchedule.Entry CreateShockEntry(
        ShockSpec spec, string target, EffectiveStress timing, double[] settings) => new(
        spec.Kind.CreateShock(GetParameterValues(spec, settings)),
        WiringVariants.ResolveInstance(target, settings),
        spec.StressInput,
        timing,
        GetRandomDelays(timing));

    private ShockSchedule.RandomDelay[] GetRandomDelays(EffectiveStress timing) =>
        [.. timing.Jitters.Select(j =>
            new ShockSchedule.RandomDelay(j.Seconds, PhiloxKey.Create(Campaign.Seed, "shock:" + j.Name), j.IsWait))];

    /// <summary>Computes the measures that are weighted sums of other measures.</summary>
    /// <param name="settings">The cell's settings.</param>
    /// <param name="values">One array of per-path values for each measure.</param>
    /// <param name="first">The first path to compute.</param>
    /// <param name="count">The number of paths to compute.</param>
    public void ComputeSums(double[] settings, double[][] values, int first, int count) =>
        ComputeSums(settings, values, first, count, facts: null);

    /// <summary>Computes the sums with the exact figures of a store, or with new ones if that is null.</summary>
    internal void ComputeSums(double[] settings, double[][] values, int first, int count, StoredFacts? facts)
    {
        ArgumentNullException.ThrowIfNull(values);
        foreach (var (sum, measure) in Campaign.Measures.Index().Where(m => m.Item.IsSum))
        {
            var fixedCost = GetFixedAmount(measure, settings, facts);
            for (var path = first; path < first + count; path++)
            {
                var total = fixedCost;
                for (var t = 0; t < measure.Terms.Count; t++)
                {
                    total = AddTerm(total, measure.Factors[t], values[measure.Terms[t]][path]);
                }

                values[sum][path] = total;
            }
        }
    }

    /// <summary>Adds a term to a sum. An infinite one must not give NaN, which would exclude the path.</summary>
    private static double AddTerm(double total, double factor, double value)
    {
        var term = factor == 0 && double.IsInfinity(value) ? 0 : factor * value;
        return double.IsPositiveInfinity(total) || double.IsPositiveInfinity(term)
            ? double.PositiveInfinity
            : total + term;
    }

    /// <summary>Returns the part of a sum that is the same on every path.</summary>
    internal double GetFixedAmount(MeasureSpec sum, double[] settings, StoredFacts? facts = null)
    {
        var priced = sum.PricedParameters.Sum(p => p.Price * GetParameterValues(p.Instance, settings)[p.Parameter]);
        var figures = sum.FigureTerms.Count > 0 ? new CaseFigures(this, settings) { Facts = facts }.Sum(sum) : 0;
        return sum.Offset + priced + figures;
    }

    /// <summary>Creates the sample of a measure from the first paths, with the bounds that its port declares.</summary>
    /// <param name="measure">The index of the measure.</param>
    /// <param name="values">One array of per-path values for each measure.</param>
    /// <param name="paths">The number of paths.</param>
    /// <param name="exposure">The amounts at risk in the case.</param>
    public Sample CreateSample(int measure, double[][] values, int paths, CaseExposure exposure)
    {
        ArgumentNullException.ThrowIfNull(values);
        var (lowest, highest) = Campaign.GetBounds(measure);
        return new Sample(values[measure].AsSpan(0, paths), lowest, highest)
        {
            Highest = exposure.FindWorstPath(measure, sign: 1),
            Lowest = exposure.FindWorstPath(measure, sign: -1),
        };
    }
}
