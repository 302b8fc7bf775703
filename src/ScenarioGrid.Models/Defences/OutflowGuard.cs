using ScenarioGrid.Kernel.Inputs;
using ScenarioGrid.Models.Defences.Parts;

namespace ScenarioGrid.Models.Defences;

/// <summary>Guardians that pause a bridge when its recent outflow exceeds an amount.</summary>
/// <remarks>
/// <para>A sample is the outflow during one sampleInterval. Each sample is added to an exponentially fading sum:</para>
/// <code>
/// next sum = sum * exp(-sampleInterval / window) + sample
/// alarm    if next sum &gt; amount, after which the sum restarts from 0
/// </code>
/// <para>
/// The guardians review the requests that wait during a pause, so their later payment does not count. A theft that
/// keeps the total outflow below amount / window is not detected. A pause during a theft ends the theft, because the
/// bridge rotates its keys.
/// </para>
/// <para>
/// The pause starts at the first boundary of ticks at or after the decision, so a long tick never shortens a theft. If
/// several samples end in one tick, they count as one.
/// </para>
/// <para>
/// Bursts of honest withdrawals raise the alarm too, and synthetic transfers have none. With an amount, a limit on
/// the pauses, their cost or the waits that they cause is therefore tested only if the bridge replays
/// a file of <c>transfers</c>.
/// </para>
/// <para>
/// A guard that freezes lenders also raises the alarm at every sample at which the bridge is publicly known to lack
/// backing. A bridge that has paused itself has no outflow, but the stolen tokens can still be pledged.
/// </para>
/// <para>Source: derived for this model.</para>
/// </remarks>
/// <example><code>
/// instances:
///   bridge: {kind: multisig-bridge}
///   guard: {kind: outflow-guard, watched: bridge, targets: [bridge],
///     amount: 25M USD, reaction: 15m}
/// </code></example>
[Component("outflow-guard", Family.Defences)]
[RequiresAnySlot("targets", "freezes")]
[Slot(
    "watched",
    "Bridge or treasury whose outflow is monitored. Withdrawals and thefts count alike, except for the queue that "
    + "a pause has left. If there are lenders to freeze, a known loss of backing also raises an alarm. The bridge is "
    + "paused only if it is one of the targets.")]
[DefiningMechanism("the pause after an alarm", "window", "hold")]
[MainParameters("amount", "window", "reaction", "sampleInterval", "hold", "pauseCost", "regions")]
[MainMeasures("pauses", "falsePauses", "guardCost")]
public sealed class OutflowGuard(OutflowGuard.Parameters p) : Component
{
    /// <summary>Backing that counts as complete, allowing for rounding errors.</summary>
    private const double FullBacking = 1 - 1e-9;

    /// <summary>Number of samples that end in the tick.</summary>
    private double _samples;

    /// <summary>Share of the tick that lies after the last of those samples.</summary>
    private double _carriedShare;

    /// <summary>Share of the sum that remains after those samples.</summary>
    private double _retainedShare;

    public sealed record Parameters : IConstrainedParameters, IRequiredData
    {
        /// <summary>Recent outflow above which an alarm is raised. With none, no outflow raises an alarm.</summary>
        [DisplayName("alarm amount")] [RiskTerm(Looser.Neither)]
        [Bounds(1, 1e12, AllowsNone = true)] public Quantity<Usd> Amount { get; init; } = new(Quantity.None);

        /// <summary>Time after which an outflow counts with 37 % of its value (assumed).</summary>
        [DelaysNoLosses] [RiskTerm(Looser.Neither)]
        [Bounds(1, 31_536_000)] public Quantity<Second> Window { get; init; } = new(21_600);

        /// <summary>Time between two checks of the bridge (assumed).</summary>
        [DelaysLosses(FollowsAttack = true)]
        [Bounds(1, 604_800)] public Quantity<Second> SampleInterval { get; init; } = new(3600);

        /// <summary>Guardians that respond to an alarm.</summary>
        public ResponderParameters Responders { get; init; } = new();

        private bool WatchesVolume => Amount < Quantity.None;

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> Check() => [];

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Remedy)> GetInactive() =>
            WatchesVolume ? [] : [("window", "set amount")];

        /// <inheritdoc/>
        public string? FindMissingData(IWiredInstance self, IWiredInstance owner, PortInfo measure)
        {
            var watched = self.GetTargets("watched")[0];
            var hasRecord = watched.Kind.Data.Any(data => data is TransferRecord);
            var countsFalseAlarms = owner == self
                ? measure.Name is "falsePauses" or "pauses" or "guardCost"
                : self.GetTargets("targets").Contains(owner)
                    && (measure.CensoredWhen is not null || measure.Name == "isPaused");
            return countsFalseAlarms && WatchesVolume && !hasRecord ? $"{watched.Name}.transfers" : null;
        }
    }

    /// <summary>Value that leaves the bridge in a tick.</summary>
    public Lane<Usd> Outgoing { get; } = Lane.Input<Usd>("watched.outgoing");

    /// <summary>Cumulative value stolen. It classifies alarms, and is never part of a reviewed queue.</summary>
    public Lane<Usd> BridgeStolen { get; } = Lane.Input<Usd>("watched.stolen");

    /// <summary>Publicly known backing of the bridge.</summary>
    public Lane<Fraction> BridgeBacking { get; } = Lane.Input<Fraction>("watched.knownBacking", fallback: 1);

    /// <summary>True while the bridge is paused.</summary>
    public FlagLane BridgeIsPaused { get; } = FlagLane.Input("watched.isPaused");

    /// <summary>Withdrawals that wait at a bridge, or bills that wait at a treasury.</summary>
    public Lane<Usd> BridgeQueue { get; } = Lane.Input<Usd>("watched.queue");

    /// <summary>Outflow since the last sample.</summary>
    public Lane<Usd> SampleOutflow { get; } = Lane.State<Usd>();

    /// <summary>Guardians.</summary>
    public Responders Responders { get; } = new(p.Responders);

    /// <summary>Requests that waited during a pause and are not yet paid.</summary>
    public Lane<Usd> Backlog { get; } = Lane.State<Usd>();

    /// <summary>The fading sum of the outflow.</summary>
    public Lane<Usd> Sum { get; } = Lane.State<Usd>();

    /// <summary>Cumulative value stolen by the end of the previous tick.</summary>
    public Lane<Usd> PreviousStolen { get; } = Lane.State<Usd>();

    /// <summary>Cumulative value stolen when the latest pause started.</summary>
    public Lane<Usd> StolenBefore { get; } = Lane.State<Usd>();

    /// <summary>Number of pauses started although nothing had been stolen since the previous pause.</summary>
    [Goal(MeasureGoal.Scalability)]
    [Bounds(0)] public Lane<Count> FalsePauses { get; } = Lane.Output<Count>(0, Aggregation.Total);

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds)
    {
        yield return new(Math.Max(p.SampleInterval, blockSeconds), "it tests the outflow once per sampleInterval");
        if (p.Responders.Reaction > 0 && p.Responders.Reaction < p.SampleInterval)
        {
            yield return new(
                Math.Max(p.Responders.Reaction, blockSeconds), "a theft continues until the tick after the reaction");
        }
    }

    protected override void BeginTick(in Tick tick)
    {
        var samplesBefore = Math.Floor(tick.Start / p.SampleInterval + 1e-9);
        var samplesAfter = Math.Floor(tick.End / p.SampleInterval + 1e-9);
        var sampleTime = samplesAfter * p.SampleInterval;
        _samples = samplesAfter - samplesBefore;
        _carriedShare = Math.Clamp((tick.End - sampleTime) / tick.Seconds, 0, 1);
        _retainedShare = LaneMath.Exp(-_samples * p.SampleInterval / p.Window);
        Responders.Begin(tick, sampleTime, lookAhead: 0);
    }

    protected override void Step(in Tick tick, int i)
    {
        var outflow = Outgoing[i] - ReleaseBacklog(i);
        SampleOutflow[i] += outflow;
        Mask alarm = false;
        if (_samples > 0)
        {
            var carriedOutflow = outflow * _carriedShare;
            var sum = Sum[i] * _retainedShare + SampleOutflow[i] - carriedOutflow;
            SampleOutflow[i] = carriedOutflow;
            alarm = sum > p.Amount;
            Sum[i] = Vec.Where(!alarm, sum);
            alarm |= (BridgeBacking[i] < FullBacking) & (Responders.Frozen.Count > 0);
        }

        Responders.Step(tick, i, alarm);
        FalsePauses[i] = Vec.Where(BridgeStolen[i] <= StolenBefore[i], Responders.Pauses[i]);
        StolenBefore[i] = Vec.Select(Responders.Pauses[i] > 0, BridgeStolen[i], StolenBefore[i]);
    }

    /// <summary>Returns the part of the tick's outflow that pays requests which waited during a pause.</summary>
    private Vec ReleaseBacklog(int i)
    {
        var stolen = BridgeStolen[i] - PreviousStolen[i];
        PreviousStolen[i] = BridgeStolen[i];
        var released = Vec.Min(Backlog[i], Vec.Max(Outgoing[i] - stolen, 0));
        var waiting = BridgeQueue[i];
        Backlog[i] = Vec.Select(BridgeIsPaused[i], waiting, Vec.Min(Backlog[i] - released, waiting));
        return released;
    }
}
