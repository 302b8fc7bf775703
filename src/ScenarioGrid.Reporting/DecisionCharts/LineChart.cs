using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Drawing;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.DecisionCharts;

/// <summary>One curve of a <see cref="LineChart"/>. Points without a finite value are left out.</summary>
/// <param name="Name">The text in the legend.</param>
/// <param name="Paint">The colour.</param>
/// <param name="Points">The points, whose horizontal positions run from 0 to 1.</param>
internal sealed record Curve(string Name, Paint Paint, IReadOnlyList<(double X, double Y)> Points)
{
    /// <summary>True if each point is a separate result, and is marked.</summary>
    public bool HasMarkers { get; init; }
}

/// <summary>Curves with a legend, over a linear vertical axis that includes zero.</summary>
internal sealed class LineChart
{
    private const int Size = Picture.TextSize;
    private const int LineHeight = 15;
    private const int Height = 220;
    private const int Left = 60;
    private const int Right = Picture.Width - 50;
    private const int Gap = 6;
    private const int MaxTicks = 5;

    private readonly Picture _picture;
    private readonly List<Caption> _labels = [];
    private readonly int _top;
    private readonly double _low;
    private readonly double _high;

    /// <summary>Draws the curves at the bottom of a picture.</summary>
    public LineChart(Picture picture, UnitInfo unit, IReadOnlyList<Curve> curves)
    {
        _picture = picture;
        AddLegend(curves);
        _top = picture.Bottom + 2 * LineHeight;
        picture.Bottom = _top + Height;

        var values = curves.SelectMany(c => c.Points).Select(p => p.Y).Where(double.IsFinite).Append(0).ToList();
        var display = DisplayUnit.Choose(unit, values);
        var range = (values.Max() - values.Min()) / display.Factor;
        var step = BarChart.RoundUp(range > 0 ? range / MaxTicks : 1) * display.Factor;
        var first = Math.Floor(values.Min() / step);
        var last = Math.Max(Math.Ceiling(values.Max() / step), first + 1);
        _low = first * step;
        _high = last * step;

        picture.Add(new Caption(display.Name, Picture.Margin, _top - Size, Size, Paint.Muted));
        for (var tick = first; tick <= last; tick++)
        {
            var y = GetY(tick * step);
            var text = QuantityFormat.Number(display.Convert(tick * step + 0.0) ?? 0);
            picture.Add(new Box(Left, y - 0.5, Right - Left, 1, tick == 0 ? Paint.Faint : Paint.Grid));
            picture.Add(new Caption(text, Left - Gap, y + Size / 3.0, Size, Paint.Muted) { Anchor = TextAnchor.End });
        }

        foreach (var curve in curves)
        {
            Draw(curve);
        }
    }

    /// <summary>Writes lines of text below a position, unless they would overlap earlier ones.</summary>
    public void AddTick(double position, params (string Text, Paint Paint)[] lines)
    {
        var captions = lines.Select((line, row) =>
            CreateLabel(line.Text, position, _top + Height + Gap + (row + 1) * LineHeight, line.Paint)).ToList();
        if (!captions.Exists(Overlaps))
        {
            _picture.Add(new Box(GetX(position) - 0.5, _top + Height, 1, Gap, Paint.Faint));
            captions.ForEach(_picture.Add);
            _labels.AddRange(captions);
            _picture.Bottom = Math.Max(_picture.Bottom, (int)captions[^1].Baseline + Gap);
        }
    }

    /// <summary>Labels a horizontal axis of shares at every multiple of a step.</summary>
    public void AddPercentTicks(int first, int last, int step)
    {
        for (var percent = first; percent <= last; percent += step)
        {
            AddTick((double)(percent - first) / (last - first), ($"{QuantityFormat.Number(percent)} %", Paint.Muted));
        }
    }

    /// <summary>Draws a dashed vertical line with a label above it.</summary>
    public void AddMark(double position, string label)
    {
        for (var y = _top; y < _top + Height; y += Gap)
        {
            _picture.Add(new Box(GetX(position) - 0.5, y, 1, Gap / 2.0, Paint.Ink));
        }

        var caption = CreateLabel(label, position, _top - Gap, Paint.Ink);
        _picture.Add(caption with { X = Math.Max(caption.X, Left) });
    }

    /// <summary>Writes the title of the horizontal axis below its ticks.</summary>
    public void AddAxisTitle(string title)
    {
        var text = ChartFont.Wrap(title, Size, Right - Left, 1)[0];
        _picture.Add(CreateLabel(text, 0.5, _picture.Bottom + Size, Paint.Ink));
        _picture.Bottom += LineHeight + Gap;
    }

    private static double GetX(double position) => Left + position * (Right - Left);

    private static Caption CreateLabel(string text, double position, double baseline, Paint paint)
    {
        var width = ChartFont.Measure(text, Size);
        var left = Math.Max(Math.Min(GetX(position) - width / 2, Picture.Width - width - 1), 0);
        return new Caption(text, left, baseline, Size, paint);
    }

    private double GetY(double value) => _top + Height * (_high - value) / (_high - _low);

    private bool Overlaps(Caption caption) => _labels.Exists(other => other.Baseline == caption.Baseline
        && caption.Left < other.Left + other.Width + Gap && other.Left < caption.Left + caption.Width + Gap);

    private void AddLegend(IReadOnlyList<Curve> curves)
    {
        const int Swatch = 16;
        double x = Picture.Width;
        foreach (var curve in curves)
        {
            var width = Swatch + 4 * Gap + ChartFont.Measure(curve.Name, Size);
            if (x + width > Picture.Width)
            {
                x = Picture.Margin;
                _picture.Bottom += LineHeight + 2;
            }

            _picture.Add(new Box(x, _picture.Bottom - Gap, Swatch, 3, curve.Paint));
            _picture.Add(new Caption(curve.Name, x + Swatch + Gap, _picture.Bottom, Size, Paint.Ink));
            x += width;
        }
    }

    private void Draw(Curve curve)
    {
        var points = curve.Points.Where(p => double.IsFinite(p.Y)).Select(p => (X: GetX(p.X), Y: GetY(p.Y))).ToList();
        foreach (var (start, end) in points.Zip(points.Skip(1)).Where(pair => pair.First != pair.Second))
        {
            _picture.Add(new Segment(start.X, start.Y, end.X, end.Y, curve.Paint));
        }

        foreach (var (x, y) in curve.HasMarkers ? points : [])
        {
            _picture.Add(new Box(x - Gap / 2.0, y - Gap / 2.0, Gap, Gap, curve.Paint));
        }
    }
}
