using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Reporting.Tracing;

namespace ScenarioGrid.Web.Pages;

/// <summary>View model of the system map, which shows the instances by chain and the spread of their losses.</summary>
/// <remarks>
/// The page replays one path. A sample is one of the times at which the path's values were recorded
/// (<see cref="PathSeries.Seconds"/>). Only losses of one type are added (see <see cref="InstanceLoss"/>).
/// </remarks>
public sealed class SystemMapView
{
    /// <summary>The largest number of instances for which all kinds and dependencies are visible at once.</summary>
    private const int MaxDetailedInstances = 20;

    /// <summary>The share of its final value at which a loss counts as having begun.</summary>
    private const double OnsetShare = 0.01;

    private readonly PathSeries _series;
    private readonly List<SystemEdge> _edges;
    private readonly ILookup<int, SampledTrack> _losses;

    /// <summary>The types of loss on this path, which determine the colours.</summary>
    private readonly List<string> _types;

    internal SystemMapView(PathSelection selection, PathSeries series)
    {
        Selection = selection;
        _series = series;
        _edges = SystemEdge.FindAll(series.System);
        _losses = series.IncurredLosses.ToLookup(loss => loss.Instance);
        _types = [.. series.IncurredLosses.Select(l => l.Port.DisplayName).Distinct().Order(StringComparer.Ordinal)];
        Instances = [.. series.System.Select(CreateInstance)];
        var groups = series.IncurredLosses.GroupBy(loss => (Instances[loss.Instance].Chain, loss.Port.DisplayName));
        Spread = [.. groups.Select(group => AddUp([.. group])).OrderBy(row => (row.Onset, -row.Values[^1]))];
    }

    public PathSelection Selection { get; }

    public string Title => Selection.CreateTitle(_series);

    /// <summary>The error that ended the path early, or null.</summary>
    public string? Error => _series.Fault;

    public IReadOnlyList<Instance> Instances { get; }

    /// <summary>The instances, with the largest loss on this path first.</summary>
    public IEnumerable<Instance> Ranking =>
        Instances.OrderByDescending(instance => _losses[instance.Index].FirstOrDefault()?.Last);

    /// <summary>The total of each type of loss on each chain, in the order in which they begin.</summary>
    public IReadOnlyList<ChainLoss> Spread { get; }

    public bool IsDense => Instances.Count > MaxDetailedInstances;

    /// <summary>The instances on each chain by layer. The chain is null for those that name none.</summary>
    public IEnumerable<(Instance? Chain, ILookup<string, Instance> Layers)> Chains =>
        SystemLayout.GroupByChain(_series.System).Select(Arrange);

    public int LastSample => Math.Max(0, _series.Seconds.Count - 1);

    public string EndTime => _series.Clocks is [.., var end] ? end : "";

    public string LossSummary
    {
        get
        {
            var totals = _series.IncurredLosses.GroupBy(loss => loss.Port.DisplayName, loss => loss.Last).Select(type =>
                $"{type.Key} {Figures.FormatDollars(type.Sum())} ({Prose.Count(type.Count(), "instance")})");
            var overlap = _types.Count > 1 ? " Different types can overlap, so they are not added." : "";
            return $"Losses on this path: {Prose.List(totals.DefaultIfEmpty("none"))}.{overlap}";
        }
    }

    /// <summary>The data that system.js uses to draw the edges and replay the path.</summary>
    public object ScriptData => new
    {
        seconds = _series.Seconds,
        clocks = _series.Clocks,
        events = _series.Timeline.Where(line => line.Seconds is not null)
            .Select(line => new { at = line.Seconds, text = $"{line.Time}  {line.Text}" }),
        edges = _edges,
        types = _types,
        spread = Spread,
        instances = Instances.Select(instance => CreateScriptData(instance.Index)),
    };

    private (Instance? Chain, ILookup<string, Instance> Layers) Arrange(IGrouping<string?, int> members)
    {
        var chain = members.Select(index => Instances[index]).FirstOrDefault(member => member.Name == members.Key);
        var layers = members.Where(index => index != chain?.Index)
            .Select(index => (Layer: SystemLayout.GetLayer(_series.System[index]), Member: Instances[index]))
            .OrderBy(entry => entry.Layer.Position);
        return (chain, layers.ToLookup(entry => entry.Layer.Name, entry => entry.Member));
    }

    private ChainLoss AddUp(List<SampledTrack> losses)
    {
        double[] totals = [.. _series.Seconds.Select((_, at) => Math.Round(losses.Sum(loss => loss.Values[at])))];
        var onset = Array.FindIndex(totals, total => total >= OnsetShare * totals[^1]);
        var chain = Instances[losses[0].Instance].Chain ?? "";
        return new ChainLoss(chain, losses[0].Port.DisplayName, onset, _series.Clocks[onset], totals);
    }

    private object CreateScriptData(int index)
    {
        var states = _series.States.Where(state => state.Instance == index).Select(state => new
        {
            label = state.Label,
            closed = state.IsClosed,
            spans = state.Spans.Select(span => new[] { span.From, span.Until }),
        });
        var losses = _losses[index]
            .Select(loss => new { type = loss.Port.DisplayName, values = loss.Values.Select(v => Math.Round(v)) });
        var prices = _series.Prices.FirstOrDefault(price => price.Instance == index)?.Values
            .Select(price => QuantityFormat.Rounded(price, 4));
        return new { hasAttacked = _series.StartedAttacks.Contains(index), losses, prices, states };
    }

    private Instance CreateInstance(InstanceSpec spec, int index) => new(index, spec.Name)
    {
        Kind = spec.Kind.Name.Replace('-', ' '),
        Summary = XmlDocs.Summary(spec.Kind.Type),
        Chain = InstanceLoss.GetChain(spec),
        IsProminent = IsProminent(spec.Kind) || _losses.Contains(index),
        Dependencies = ListDependencies(index),
        MeanLosses = ListMeanLosses(spec),
        PathLosses = ListPathLosses(index),
        AbnormalStates = ListStates(index),
    };

    private static bool IsProminent(ComponentKind kind) =>
        kind is { IsAttack: false, Stage: Stage.Market or Stage.Bridge or Stage.Protocol };

    private string ListDependencies(int index) =>
        Prose.List(_edges.Where(edge => edge.To == index).Select(edge => _series.System[edge.From].Name));

    private string ListPathLosses(int index) =>
        Prose.List(_losses[index].Select(loss => Format(loss.Port, loss.Last)).DefaultIfEmpty("none"));

    private string ListMeanLosses(InstanceSpec spec)
    {
        var losses = _series.MeanLosses?.Where(loss => loss.Instance.Name == spec.Name)
            .Where(loss => loss.IsMaterial).Select(loss => Format(loss.Port, loss.Mean));
        return losses is null ? "not available" : Prose.List(losses.DefaultIfEmpty("none"));
    }

    private static string Format(PortInfo loss, double dollars) =>
        $"{loss.DisplayName} {Figures.FormatDollars(dollars)}";

    private string ListStates(int index) => string.Join(", ",
        from state in _series.States
        where state.Instance == index
        let seconds = state.Spans.Sum(span => span.Until - span.From)
        select $"{state.Label} {Figures.Format(seconds, Second.Info)}");

    /// <summary>The total of one type of loss on one chain at each sample, and the sample at which it begins.</summary>
    public sealed record ChainLoss(string Chain, string Type, int Onset, string Clock, IReadOnlyList<double> Values);

    public sealed record Instance(int Index, string Name)
    {
        public required string Kind { get; init; }

        public required string Summary { get; init; }

        public required string? Chain { get; init; }

        /// <summary>True if the instance has room for an amount even on a dense map.</summary>
        public required bool IsProminent { get; init; }

        public required string Dependencies { get; init; }

        public required string MeanLosses { get; init; }

        public required string PathLosses { get; init; }

        public required string AbnormalStates { get; init; }

        public string Description => Summary + (Dependencies.Length > 0 ? $" Depends on {Dependencies}." : "")
            + $" Losses on this path: {PathLosses}. Mean over all paths: {MeanLosses}.";
    }
}
