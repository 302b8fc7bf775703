using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Reporting.Drawing;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.DecisionCharts;

/// <summary>Horizontal bars with their intervals and the limit.</summary>
/// <remarks>The axis is linear and includes zero. Only for the probability of a rare event is it logarithmic.</remarks>
internal sealed class BarChart
{
    private const int Size = Picture.TextSize;
    private const int BarHeight = 18;
    private const int LineHeight = 14;
    private const int Gap = 8;
    private const int MaxLabelWidth = 170;
    private const int MaxTicks = 5;

    /// <summary>The length of the axis relative to the bars, beyond which intervals are cut off.</summary>
    private const double MaxStretch = 1.5;

    /// <summary>The ratio of the limit to the start of a logarithmic axis.</summary>
    private const double LogRange = 1e4;

    private readonly Picture _picture;
    private readonly DecidingFigure _figure;
    private readonly IReadOnlyList<BarGroup> _groups;
    private readonly List<Bar> _bars;
    private readonly double _labelWidth;
    private readonly double _left;
    private readonly double _right;
    private readonly double _valueRight;
    private readonly double _low;
    private readonly double _high;

    private BarChart(Picture picture, DecidingFigure figure, IReadOnlyList<BarGroup> groups)
    {
        _picture = picture;
        _figure = figure;
        _groups = groups;
        _bars = [.. groups.SelectMany(group => group.Bars)];
        _labelWidth = Math.Min(GetWidth(groups.Select(group => group.Label)), MaxLabelWidth);
        _left = Picture.Margin + _labelWidth + GetWidth(_bars.Select(bar => bar.Role)) + Gap;
        _valueRight = Picture.Width - Picture.Margin - GetWidth(_bars.Select(bar => bar.Verdict?.Text ?? ""));
        _right = _valueRight - GetWidth(_bars.Select(FormatValue)) - Gap;

        Estimate[] estimates = [.. _bars.Select(bar => bar.Estimate).OfType<Estimate>()];
        double[] values = [.. estimates.Select(e => e.Value).Append(0).Append(Limit ?? 0).Where(double.IsFinite)];
        double[] bounds = [.. estimates.SelectMany(e => new[] { e.Low, e.High }).Concat(values).Where(double.IsFinite)];
        _low = Math.Max(bounds.Min(), MaxStretch * values.Min());
        _high = Math.Min(bounds.Max(), MaxStretch * values.Max());
        _high = _high > _low ? _high : Math.Max(bounds.Max(), 1);
        if (IsLogarithmic)
        {
            _low = Limit!.Value / LogRange;
            _high = MaxStretch * bounds.Max();
        }
    }

    private bool IsLogarithmic => Limit is { } limit && Figures.IsTinyShare(limit, _figure.Unit);

    private double? Limit => _figure.Limit?.Limit;

    /// <summary>Adds the bars, the axis and the footnotes of the verdicts to a picture.</summary>
    public static void Add(Picture picture, DecidingFigure figure, IReadOnlyList<BarGroup> groups) =>
        new BarChart(picture, figure, Merge(figure, groups)).Draw();

    /// <summary>Draws identical bars once: those within every group, and then adjacent groups.</summary>
    private static List<BarGroup> Merge(DecidingFigure figure, IReadOnlyList<BarGroup> groups)
    {
        string GetLook(Bar bar) => $"{(bar.Estimate is { } e ? figure.Format(e.Value) : "")} {bar.Verdict?.Text}";
        string GetKey(BarGroup group) => string.Join('|', group.Bars.Select(bar => $"{bar.Role} {GetLook(bar)}"));
        static Bar Widen(Bar a, Bar b) => b.Estimate?.High > a.Estimate?.High ? b : a;

        if (groups.All(group => group.Bars.Count > 1 && group.Bars.DistinctBy(GetLook).Count() == 1))
        {
            var role = Prose.List(groups[0].Bars.Select(bar => bar.Role));
            groups = [.. groups.Select(g => g with { Bars = [g.Bars.Aggregate(Widen) with { Role = role }] })];
        }

        List<BarGroup> merged = [];
        var start = 0;
        while (start < groups.Count)
        {
            var key = GetKey(groups[start]);
            var run = groups.Skip(start).TakeWhile(group => GetKey(group) == key).ToList();
            var names = Prose.List(run.Select(group => group.Label));
            var fits = run.Count == 1 || ChartFont.Measure(names, Size) < MaxStretch * MaxLabelWidth;
            var bars = run[0].Bars.Select((_, index) => run.Select(group => group.Bars[index]).Aggregate(Widen));
            merged.Add(new BarGroup(fits ? names : $"{run[0].Label} and {run.Count - 1} more", [.. bars]));
            start += run.Count;
        }

        return merged;
    }

    private static double GetWidth(IEnumerable<string> texts) =>
        texts.Max(text => text.Length == 0 ? 0 : Math.Ceiling(ChartFont.Measure(text, Size)) + Gap);

    /// <summary>Returns the smallest of 1, 2 or 5 times a power of ten that is at least a positive number.</summary>
    public static double RoundUp(double length)
    {
        var power = 1.0;
        while (power > length)
        {
            power /= 10;
        }

        while (10 * power < length)
        {
            power *= 10;
        }

        double[] steps = [power, 2 * power, 5 * power];
        return steps.FirstOrDefault(step => step >= length, 10 * power);
    }

    private void Draw()
    {
        _picture.Bottom += Limit is null ? Gap : LineHeight + Gap;
        var top = _picture.Bottom;
        var height = _groups.Sum(GetHeight);
        if (IsLogarithmic)
        {
            AddLogarithmicAxis(top, height);
        }
        else
        {
            AddAxis(DisplayUnit.Choose(_figure.Unit, [_low, _high]), top, height);
        }

        foreach (var group in _groups)
        {
            AddGroup(group);
        }

        if (Limit is { } limit && double.IsFinite(limit))
        {
            AddLimit(GetPosition(limit), top, height);
        }

        _picture.Bottom += LineHeight + Gap;
        foreach (var footnote in VerdictLabel.ListFootnotes(_bars.Select(bar => bar.Verdict)))
        {
            _picture.AddNote(footnote);
        }
    }

    private void AddAxis(DisplayUnit unit, int top, int height)
    {
        var step = RoundUp(Math.Max((_high / MaxTicks - _low / MaxTicks) / unit.Factor, 1e-300)) * unit.Factor;
        var baseline = top + height + LineHeight;
        for (var tick = Math.Ceiling(_low / step); tick * step <= _high; tick++)
        {
            var x = GetPosition(tick * step);
            var text = QuantityFormat.Number(unit.Convert(tick * step + 0.0) ?? 0);
            _picture.Add(new Box(x - 0.5, top, 1, height, tick == 0 ? Paint.Faint : Paint.Grid));
            _picture.Add(new Caption(text, x, baseline, Size, Paint.Muted) { Anchor = TextAnchor.Middle });
        }

        _picture.Add(new Caption(unit.Name, _valueRight, baseline, Size, Paint.Muted) { Anchor = TextAnchor.End });
    }

    private void AddLogarithmicAxis(int top, int height)
    {
        const double Step = 100;
        var baseline = top + height + LineHeight;
        for (var value = _low; value <= _high; value *= Step)
        {
            var x = GetPosition(value);
            var text = Figures.Format(QuantityFormat.Rounded(value, 3), _figure.Unit);
            _picture.Add(new Box(x - 0.5, top, 1, height, Paint.Grid));
            _picture.Add(new Caption(text, x, baseline, Size, Paint.Muted) { Anchor = TextAnchor.Middle });
        }

        _picture.Add(new Caption("log scale", _valueRight, baseline, Size, Paint.Muted) { Anchor = TextAnchor.End });
    }

    private void AddLimit(double x, int top, int height)
    {
        const int Dash = 5;
        for (var y = top - 2; y < top + height; y += Dash + 3)
        {
            _picture.Add(new Box(x - 0.75, y, 1.5, Dash, Paint.Ink));
        }

        var caption = new Caption(_figure.LimitText!, x, top - Dash, Size, Paint.Ink) { Anchor = TextAnchor.Middle };
        _picture.Add(caption with { X = Math.Max(x, Picture.Margin + caption.Width / 2) });
    }

    private IReadOnlyList<string> WrapLabel(BarGroup group) =>
        ChartFont.Wrap(group.Label, Size, Math.Max(_labelWidth - Gap, Size), Math.Max(group.Bars.Count, 2));

    private int GetHeight(BarGroup group) =>
        Math.Max(group.Bars.Count * BarHeight, WrapLabel(group).Count * LineHeight) + Gap;

    private void AddGroup(BarGroup group)
    {
        var middle = _picture.Bottom + GetHeight(group) / 2.0;
        var lines = WrapLabel(group);
        foreach (var (index, line) in lines.Index())
        {
            var baseline = middle + (index + 1 - lines.Count / 2.0) * LineHeight - 3;
            _picture.Add(new Caption(line, Picture.Margin, baseline, Size, Paint.Ink));
        }

        foreach (var (index, bar) in group.Bars.Index())
        {
            AddBar(bar, middle + (index + 0.5 - group.Bars.Count / 2.0) * BarHeight);
            string[] words = [group.Label, bar.Role, FormatValue(bar), bar.Verdict?.Text ?? ""];
            _picture.Describe(string.Join(", ", words.Where(word => word.Length > 0)) + ".");
        }

        _picture.Bottom += GetHeight(group);
    }

    private void AddBar(Bar bar, double middle)
    {
        var baseline = middle + Size / 3.0;
        var isCurrent = bar.Role == "current";
        var role = new Caption(bar.Role, _left - Gap, baseline, Size, isCurrent ? Paint.Ink : Paint.Accent);
        _picture.Add(role with { Anchor = TextAnchor.End });
        var value = new Caption(FormatValue(bar), _valueRight, baseline, Size, Paint.Ink);
        _picture.Add(value with { Anchor = TextAnchor.End });
        if (bar.Verdict is { } verdict)
        {
            _picture.Add(new Caption(verdict.Text, _valueRight + Gap, baseline, Size, verdict.TextPaint));
        }

        if (bar.Estimate is not { HasData: true } estimate || double.IsNaN(estimate.Value))
        {
            return;
        }

        var paint = bar.Verdict?.AreaPaint ?? (isCurrent ? Paint.Faint : Paint.LightAccent);
        var box = CreateSpan(0, estimate.Value, middle, BarHeight - 4) with { Paint = paint };
        _picture.Add(box);
        _picture.AddFrame(box with { Paint = bar.Verdict?.TextPaint ?? paint }, thickness: 1);
        AddInterval(estimate, middle);
    }

    /// <summary>Draws an interval. An end that lies beyond the axis has no cap.</summary>
    private void AddInterval(Estimate estimate, double middle)
    {
        if (estimate.Low < estimate.High)
        {
            _picture.Add(CreateSpan(estimate.Low, estimate.High, middle, 1));
            foreach (var end in new[] { estimate.Low, estimate.High }.Where(end => end >= _low && end <= _high))
            {
                _picture.Add(CreateSpan(end, end, middle, Gap));
            }
        }
    }

    private Box CreateSpan(double from, double to, double middle, double height)
    {
        var left = GetPosition(Math.Min(from, to));
        var width = Math.Max(GetPosition(Math.Max(from, to)) - left, 1);
        return new Box(left, middle - height / 2, width, height, Paint.Ink);
    }

    private double GetPosition(double value)
    {
        var shown = Math.Clamp(value, _low, _high);
        var share = IsLogarithmic
            ? LaneMath.Log(shown / _low) / LaneMath.Log(_high / _low)
            : (shown - _low) / (_high - _low);
        return _left + (_right - _left) * share;
    }

    private string FormatValue(Bar bar) =>
        bar.Estimate is { } estimate ? _figure.Format(estimate.Value) : bar.MissingText;
}
