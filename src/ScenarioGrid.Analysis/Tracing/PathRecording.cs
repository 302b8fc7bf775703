using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.Tracing;

/// <summary>The values that were recorded while one path of a cell was replayed.</summary>
/// <remarks>
/// The recording covers stress inputs, losses, event indicators, statuses such as "is up", market prices, the profits
/// of attacks, peak bad debt, and the measures of the objectives and limits.
/// </remarks>
public sealed class PathRecording
{
    /// <summary>The number of paths that are simulated to replay one of them.</summary>
    public const int SimulatedPaths = PathTrace.BlockPaths;

    private readonly Campaign _campaign;
    private readonly List<RecordedPort> _ports;

    private PathRecording(ScenarioPlan plan, long cell, int path)
    {
        Plan = plan;
        _campaign = plan.Campaign;
        Cell = cell;
        Path = path;
        _ports = [.. _campaign.Instances.SelectMany(SelectPorts)];
    }

    /// <summary>The plan of the campaign.</summary>
    public ScenarioPlan Plan { get; }

    /// <summary>The number of the cell.</summary>
    public long Cell { get; }

    /// <summary>The number of the path.</summary>
    public int Path { get; }

    /// <summary>The recorded ports, in the order of their instances.</summary>
    public IReadOnlyList<RecordedPort> Ports => _ports;

    /// <summary>The final value of every measure, or null if a fault ended the path.</summary>
    public IReadOnlyList<double>? Measures { get; private set; }

    /// <summary>The violated invariant that ended the path, or null.</summary>
    public ScenarioFaultException? Fault { get; private set; }

    /// <summary>The simulated time in seconds, which can be less than the horizon after a fault.</summary>
    public double SimulatedSeconds => _campaign.Grid.GetStart(Fault is null ? _campaign.Ticks : Fault.At.Tick + 1);

    /// <summary>Replays a path and records its values.</summary>
    /// <param name="plan">The plan of the campaign.</param>
    /// <param name="cell">The number of the cell.</param>
    /// <param name="path">The number of the path.</param>
    /// <param name="stop">Cancels the replay.</param>
    public static PathRecording Record(ScenarioPlan plan, long cell, int path, CancellationToken stop = default)
    {
        ArgumentNullException.ThrowIfNull(plan);
        var recording = new PathRecording(plan, cell, path);
        try
        {
            recording.Measures = PathTrace.Replay(plan, cell, path, (instances, indexInBlock, _) =>
            {
                stop.ThrowIfCancellationRequested();
                foreach (var port in recording._ports)
                {
                    port.Track.Add(instances[port.Instance].Lanes[port.Index][0].Span[indexInBlock]);
                }
            });
        }
        catch (ScenarioFaultException fault)
        {
            recording.Fault = fault;
        }

        return recording;
    }

    /// <summary>Returns the indices of the measures of the objectives, then those of the limits.</summary>
    public static IEnumerable<int> GetAssessedMeasures(Campaign campaign) =>
        campaign.Objectives.Select(o => o.Measure).Concat(campaign.Limits.Select(l => l.Measure)).Distinct();

    /// <summary>
    /// Returns true if a port describes a status of an instance, such as being up or paused, from 0 to 1.
    /// </summary>
    public static bool IsState(PortInfo port) => port is { Low: 0, High: 1, MeanOver: null }
        && port.Unit.IsCompatibleWith(Fraction.Info)
        && (port.Aggregation == Aggregation.Mean || port.Name == WellKnownNames.Ports.IsUp);

    /// <summary>Returns true if a port of an instance is a market price.</summary>
    public bool IsPrice(int instance, PortInfo port) =>
        port.Name == WellKnownNames.Ports.Price && _campaign.Instances[instance].Kind.Family == Family.Markets;

    /// <summary>Returns true if a measure refers to a port of an instance in this cell.</summary>
    public bool IsMeasured(int measure, int instance, PortInfo port) =>
        _campaign.Measures[measure] is { Terms.Count: 0 } spec
        && spec.Port.Name == port.Name && spec.Case == (Plan.NamedCase ?? 0)
        && Plan.WiringVariants.ResolveMeasure(spec, Plan.GetTracedSettings(Cell)).Instance == instance;

    /// <summary>Returns true if an objective or a limit depends on a port of an instance in this cell.</summary>
    public bool IsAssessed(int instance, PortInfo port) => GetAssessedMeasures(_campaign)
        .SelectMany(measure => _campaign.Measures[measure].GetMeasuredTerms(measure))
        .Any(term => IsMeasured(term, instance, port));

    private IEnumerable<RecordedPort> SelectPorts(InstanceSpec spec, int instance)
    {
        var component = spec.Kind.Create(spec.Values);
        foreach (var (index, port) in spec.Kind.Ports.Index().Where(p => p.Item is { IsList: false, Rows: 1 }))
        {
            var isWritten = port.Kind is LaneKind.Output or LaneKind.Push;
            if (port.Kind == LaneKind.StressInput || (isWritten && IsRelevant(instance, port)))
            {
                var track = new PathTrack(_campaign.Grid, port.Aggregation == Aggregation.Total);
                yield return new RecordedPort(instance, index, port, ((Lane)port.Read(component)).Initial, track);
            }
        }
    }

    private bool IsRelevant(int instance, PortInfo port)
    {
        var isAttackProfit = port.Name == WellKnownNames.Ports.Profit && _campaign.Instances[instance].Kind.IsAttack;
        if (port.IsLossOrForcedTransfer || port.IsEvent || IsState(port) || IsPrice(instance, port) || isAttackProfit)
        {
            return true;
        }

        return port.Name == WellKnownNames.Ports.PeakBadDebt || IsAssessed(instance, port);
    }
}

/// <summary>The values of one port of an instance over a path.</summary>
/// <param name="Instance">The index of the instance.</param>
/// <param name="Index">The index of the port among those of the instance.</param>
/// <param name="Port">The port.</param>
/// <param name="Initial">The value of the port before the first tick.</param>
/// <param name="Track">The recorded values.</param>
public sealed record RecordedPort(int Instance, int Index, PortInfo Port, double Initial, PathTrack Track);
