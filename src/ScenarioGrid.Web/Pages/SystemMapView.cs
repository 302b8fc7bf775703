using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Tracing;

namespace ScenarioGrid.Web.Pages;

/// <summary>View model of the system map, which shows the instances, their dependencies and their losses.</summary>
/// <remarks>
/// The page replays one path. A sample is one of the times at which the path's values were recorded
/// (<see cref="PathSeries.Seconds"/>).
/// </remarks>
public sealed class SystemMapView : IPageView
{
    /// <summary>
    /// Smallest increase of a loss between two samples that is highlighted, as a share of all losses on this path.
    /// </summary>
    private const double MinHighlightedShare = 0.002;

    private readonly PathSeries _series;
    private readonly Campaign _campaign;
    private readonly List<SystemEdge> _edges;
    private readonly double[] _pathLosses;

    /// <summary>The losses by which instances are shaded: means over all paths if available, otherwise those of this
    /// path.</summary>
    private readonly IReadOnlyList<double> _losses;
    private readonly double _totalLoss;

    internal SystemMapView(PathSelection selection, Campaign campaign, PathSeries series)
    {
        Selection = selection;
        _campaign = campaign;
        _series = series;
        _edges = SystemEdge.FindAll(series.System);
        _pathLosses =
            [.. series.System.Select((_, i) => series.Losses.Where(loss => loss.Instance == i).Sum(loss => loss.Last))];
        _losses = series.MeanLosses ?? _pathLosses;
        _totalLoss = _losses.Sum();
        Instances = [.. series.System.Select(CreateInstance)];
    }

    public PageFrame Frame => Selection.CreateFrame("system.js");

    public PathSelection Selection { get; }

    public string Title => Selection.CreateTitle(_series);

    public IReadOnlyList<Instance> Instances { get; }

    public IEnumerable<(string Name, IEnumerable<Instance> Instances)> Layers =>
        SystemLayout.Arrange(_campaign).Select(layer => (layer.Name, layer.Instances.Select(i => Instances[i])));

    public int LastSample => Math.Max(0, _series.Seconds.Count - 1);

    public string EndTime => _series.Clocks is [.., var end] ? end : "";

    public string LossTitle => _series.MeanLosses is null ? "share of the loss" : "mean loss over all paths";

    public string LossSummary
    {
        get
        {
            var summary = _totalLoss == 0
                ? $"This configuration has no losses {LossScope}."
                : "Darker instances have a larger share of the losses, which total "
                    + $"{Figures.FormatDollars(_totalLoss)} {LossScope}.";
            return $"{summary} Liquidation penalties are not counted.";
        }
    }

    /// <summary>The data that system.js uses to draw the edges and replay the path.</summary>
    public object ScriptData
    {
        get
        {
            var unit = DisplayUnit.Choose(Usd.Info, _pathLosses);
            var events = _series.Timeline.Where(line => line.Seconds is not null)
                .Select(line => new { at = line.Seconds, text = $"{line.Time}  {line.Text}" });
            return new
            {
                seconds = _series.Seconds,
                clocks = _series.Clocks,
                unit = unit.Name,
                minIncrease = unit.Convert(MinHighlightedShare * _pathLosses.Sum()),
                events,
                edges = _edges,
                instances = Instances.Select(instance => CreateScriptData(instance.Index, unit)),
            };
        }
    }

    private string LossScope => _series.MeanLosses is null ? "on this path" : "on average over all paths";

    private object CreateScriptData(int index, DisplayUnit unit)
    {
        var losses = _series.Losses.Where(loss => loss.Instance == index).ToList();
        var totals = _series.Seconds.Select((_, sample) => unit.Convert(losses.Sum(loss => loss.Values[sample])));
        var states = _series.States.Where(state => state.Instance == index).Select(state => new
        {
            label = state.Label,
            closed = state.IsClosed,
            spans = state.Spans.Select(span => new[] { span.From, span.Until }),
        });
        var share = _totalLoss > 0 ? Math.Round(_losses[index] / _totalLoss, 4) : 0;
        return new { share, lost = _pathLosses[index] > 0 ? totals : null, states };
    }

    private Instance CreateInstance(InstanceSpec spec, int index)
    {
        var hasShare = _totalLoss > 0 && _losses[index] > 0;
        return new Instance(index, spec.Name, spec.Kind.Name.Replace('-', ' '), Describe(spec, index))
        {
            Dependencies = ListDependencies(index),
            Share = hasShare ? $"{FormatShare(index)} of the loss" : "",
            Loss = hasShare ? $"{Figures.FormatDollars(_losses[index])}, {FormatShare(index)}" : "none",
            PathLosses = _pathLosses[index] > 0 ? ListPathLosses(index) : "none",
            AbnormalStates = ListStates(index),
        };
    }

    private string Describe(InstanceSpec spec, int index)
    {
        var dependencies = ListDependencies(index);
        string[] sentences =
        [
            XmlDocs.Summary(spec.Kind.Type),
            dependencies.Length > 0 ? $"Depends on {dependencies}." : "",
            _losses[index] > 0
                ? $"Accounts for {FormatShare(index)} of all losses: "
                    + $"{Figures.FormatDollars(_losses[index])} {LossScope}."
                : "",
            _pathLosses[index] > 0 ? $"On this path: {ListPathLosses(index)}." : "No losses on this path.",
        ];
        return string.Join(" ", sentences.Where(sentence => sentence.Length > 0));
    }

    private string FormatShare(int index) =>
        _losses[index] < 0.01 * _totalLoss ? "under 1 %" : $"{Math.Round(100 * _losses[index] / _totalLoss)} %";

    private string ListDependencies(int index) =>
        Prose.List(_edges.Where(edge => edge.To == index).Select(edge => _series.System[edge.From].Name));

    private string ListPathLosses(int index) => string.Join(", ", _series.Losses.Where(loss => loss.Instance == index)
        .Select(loss => $"{loss.Port.DisplayName} {Figures.FormatDollars(loss.Last)}"));

    private string ListStates(int index) => string.Join(", ",
        from state in _series.States
        where state.Instance == index
        let seconds = state.Spans.Sum(span => span.Until - span.From)
        select $"{state.Label} {Figures.Format(seconds, Second.Info)}");

    public sealed record Instance(int Index, string Name, string Kind, string Description)
    {
        public required string Dependencies { get; init; }

        public required string Share { get; init; }

        public required string Loss { get; init; }

        public required string PathLosses { get; init; }

        public required string AbnormalStates { get; init; }
    }
}
