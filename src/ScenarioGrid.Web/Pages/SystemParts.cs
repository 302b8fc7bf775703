using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Reference;
using ScenarioGrid.Reporting.Tracing;

namespace ScenarioGrid.Web.Pages;

/// <summary>What the map of a system says of each instance.</summary>
internal sealed class SystemParts
{
    /// <summary>Least share of all losses by which one grows between two times to be seen.</summary>
    private const double SeenLeast = 0.002;

    /// <summary>Things that are named of those that go between two parts.</summary>
    private const int WordsMost = 5;

    private readonly PathSeries _film;
    private readonly double[] _lost;
    private readonly IReadOnlyList<double> _shown;
    private readonly double _all;

    private SystemParts(PathSeries film)
    {
        _film = film;
        _lost = [.. film.System.Select((_, i) => film.Losses.Where(l => l.Instance == i).Sum(l => l.Last))];
        _shown = film.MeanLosses ?? _lost;
        _all = _shown.Sum();
        Wires = [.. film.System.Index().SelectMany(i => WiresOf(i.Index)).GroupBy(w => (w.From, w.To))
            .Select(g => new Wire(g.Key.From, g.Key.To, string.Join("; ", g.Select(w => w.Text).Distinct())))];
    }

    public static SystemParts Of(PathSeries film) => new(film);

    /// <summary>Who names whom, and why.</summary>
    public IReadOnlyList<Wire> Wires { get; }

    public string Head => _film.MeanLosses is null ? "share of the loss" : "lost on the mean of all paths";

    /// <summary>How the map is read.</summary>
    public string Sentence
    {
        get
        {
            var where = _film.MeanLosses is null ? "on this path" : "on the mean of all paths";
            return (_all == 0 ? $"Nothing is lost in this design {where}."
                : $"The darker a part, the more of the money is lost there: {Money(_all)} in all {where}.")
                + " A line joins two parts of which one reads or changes the other; choose a part to see its own.";
        }
    }

    /// <summary>What the script of the page draws.</summary>
    public object Data
    {
        get
        {
            var money = DisplayUnit.Of(Usd.Info, _lost);
            return new
            {
                seconds = _film.Seconds,
                clocks = _film.Clocks,
                unit = money.Name,
                seen = money.Show(SeenLeast * _lost.Sum()),
                events = _film.Story.Where(s => s.Seconds is not null)
                    .Select(s => new { at = s.Seconds, text = $"{s.Time}  {s.Text}" }),
                wires = Wires.Select(w => new { from = w.From, to = w.To, text = w.Text }),
                parts = _film.System.Select((_, i) => new
                {
                    share = _all > 0 ? Math.Round(_shown[i] / _all, 4) : 0,
                    lost = _lost[i] > 0 ? _film.Seconds.Select((_, t) =>
                        money.Show(_film.Losses.Where(l => l.Instance == i).Sum(l => l.Values[t]))) : null,
                    states = _film.States.Where(s => s.Instance == i).Select(s => new
                    {
                        words = s.Words, closed = s.IsClosed, spans = s.Spans.Select(p => new[] { p.From, p.Until }),
                    }),
                }),
            };
        }
    }

    public string KindOf(int part) => _film.System[part].Kind.Name.Replace('-', ' ');

    /// <summary>"62 % of the loss", or nothing where nothing is lost.</summary>
    public string ShareShort(int part) => _all > 0 && _shown[part] > 0 ? $"{Share(part)} of the loss" : "";

    public string ShareText(int part) =>
        _all > 0 && _shown[part] > 0 ? $"{Money(_shown[part])}, {Share(part)}" : "nothing";

    public string LossText(int part) => _lost[part] > 0
        ? string.Join(
            ", ", _film.Losses.Where(l => l.Instance == part).Select(l => $"{l.Port.DisplayName} {Money(l.Last)}"))
        : "nothing";

    public string States(int part) => string.Join(", ", _film.States.Where(s => s.Instance == part)
        .Select(s => $"{s.Words} {QuantityFormatter.Text(s.Spans.Sum(p => p.Until - p.From), Second.Info)}"));

    /// <summary>Whom it names: "ethereum and eth".</summary>
    public string Reads(int part) =>
        Prose.List(Wires.Where(w => w.To == part).Select(w => _film.System[w.From].Name));

    /// <summary>What it is, what it reads, and what it lost, in sentences.</summary>
    public string About(int part) => string.Join(" ", new[]
    {
        XmlDocs.Summary(_film.System[part].Kind.Type),
        Reads(part) is { Length: > 0 } others ? $"Rests on {others}." : "",
        _shown[part] > 0 ? $"{Share(part)} of all money lost is lost here: {Money(_shown[part])}"
            + (_film.MeanLosses is null ? "." : " on the mean of all paths.") : "",
        _lost[part] > 0 ? $"On this path: {LossText(part)}." : "Nothing is lost here on this path.",
    }.Where(s => s.Length > 0));

    private string Share(int part) =>
        _shown[part] < 0.01 * _all ? "under 1 %" : $"{Math.Round(100 * _shown[part] / _all)} %";

    private static string Money(double usd) => QuantityFormatter.Text(usd, Usd.Info);

    /// <summary>A wire for each slot that names another instance: what it reads there, and what it moves.</summary>
    private IEnumerable<Wire> WiresOf(int part)
    {
        var own = _film.System[part];
        return
            from slot in own.Slots
            from name in slot.Value.Distinct()
            let other = _film.System.Index().FirstOrDefault(i => i.Item.Name == name)
            where other.Item is not null && other.Index != part
            select new Wire(other.Index, part, $"{own.Name} {Does(own, slot.Key, other.Item)}");
    }

    private static string Does(InstanceSpec own, string slot, InstanceSpec other)
    {
        var ports = own.Kind.Slots.FirstOrDefault(s => s.Name == slot)?.Ports ?? [];
        string Words(LaneKind kind)
        {
            string[] all = [.. ports.Where(p => p.Kind == kind && p.Route!.Slots.Count == 1)
                .Select(p => other.Kind.FindPort(p.Route!.Port)?.DisplayName).OfType<string>().Distinct()];
            return Prose.List(all.Length <= WordsMost + 1 ? all
                : all.Take(WordsMost).Append($"{all.Length - WordsMost} more"));
        }

        var reads = Words(LaneKind.Input);
        var moves = Words(LaneKind.Push);
        return (reads, moves) switch
        {
            ("", "") => $"rests on {other.Name}",
            (_, "") => $"reads {reads} of {other.Name}",
            ("", _) => $"changes {moves} of {other.Name}",
            _ => $"reads {reads} of {other.Name}, and changes its {moves}",
        };
    }

    /// <param name="From">Who is named.</param>
    /// <param name="To">Who names it.</param>
    /// <param name="Text">What goes between them.</param>
    internal sealed record Wire(int From, int To, string Text);
}
