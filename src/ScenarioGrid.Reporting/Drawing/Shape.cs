namespace ScenarioGrid.Reporting.Drawing;

/// <summary>An element of a <see cref="Picture"/>. Coordinates are CSS pixels from the top left corner.</summary>
internal abstract record Shape(Paint Paint);

/// <summary>A filled rectangle.</summary>
internal sealed record Box(double Left, double Top, double Width, double Height, Paint Paint) : Shape(Paint);

/// <summary>A straight line between two different points.</summary>
internal sealed record Segment(double X1, double Y1, double X2, double Y2, Paint Paint) : Shape(Paint)
{
    /// <summary>Half of the line's thickness.</summary>
    public const double Radius = 1;

    public double Length => Math.Sqrt((X2 - X1) * (X2 - X1) + (Y2 - Y1) * (Y2 - Y1));
}

/// <summary>One line of text with a font size in pixels.</summary>
internal sealed record Caption(string Text, double X, double Baseline, int Size, Paint Paint) : Shape(Paint)
{
    public TextAnchor Anchor { get; init; }

    public double Width => ChartFont.Measure(Text, Size);

    public double Left => X - Width * (int)Anchor / 2;
}

/// <summary>The point of a <see cref="Caption"/> that its position refers to.</summary>
internal enum TextAnchor
{
    Start,
    Middle,
    End,
}
