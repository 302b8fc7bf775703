namespace ScenarioGrid.Reporting.Drawing;

/// <summary>A static chart as a list of shapes, from which both the SVG and the PNG file are written.</summary>
/// <remarks>It is laid out from top to bottom, and grows as rows are added.</remarks>
internal sealed class Picture
{
    /// <summary>The width in CSS pixels, which is about that of a forum post.</summary>
    public const int Width = 680;

    public const int Margin = 10;
    public const int TextSize = 12;

    private const int TitleSize = 15;
    private const int MaxParagraphLines = 3;

    private readonly List<Shape> _shapes = [];
    private readonly List<string> _sentences = [];

    public Picture(string title)
    {
        Title = ChartFont.Clean(title);
        AddParagraph(title, TitleSize, Paint.Ink);
    }

    public string Title { get; }

    /// <summary>The content in words, for screen readers.</summary>
    public string Description => string.Join(' ', _sentences);

    /// <summary>The shapes, from back to front.</summary>
    public IReadOnlyList<Shape> Shapes => _shapes;

    /// <summary>The position of the top of the next row.</summary>
    public int Bottom { get; set; } = Margin;

    public int Height => Bottom + Margin;

    public void Add(Shape shape) =>
        _shapes.Add(shape is Caption caption ? caption with { Text = ChartFont.Clean(caption.Text) } : shape);

    /// <summary>Draws the outline of a rectangle on its inside.</summary>
    public void AddFrame(Box box, double thickness)
    {
        Add(box with { Height = thickness });
        Add(box with { Top = box.Top + box.Height - thickness, Height = thickness });
        Add(box with { Width = thickness });
        Add(box with { Left = box.Left + box.Width - thickness, Width = thickness });
    }

    /// <summary>Adds a row of small print.</summary>
    public void AddNote(string text)
    {
        AddParagraph(text, TextSize, Paint.Muted);
        Describe(text);
    }

    /// <summary>Adds a sentence to <see cref="Description"/> without drawing it.</summary>
    public void Describe(string sentence) => _sentences.Add(ChartFont.Clean(sentence));

    private void AddParagraph(string text, int size, Paint paint)
    {
        foreach (var line in ChartFont.Wrap(text, size, Width - 2 * Margin, MaxParagraphLines))
        {
            Add(new Caption(line, Margin, Bottom + size, size, paint));
            Bottom += size + size / 3;
        }
    }
}
