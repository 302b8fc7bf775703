namespace ScenarioGrid.Reporting.Drawing;

/// <summary>A colour of the report's light theme.</summary>
/// <param name="Name">The name of the CSS variable that replaces the colour inside the HTML report.</param>
/// <param name="Rgb">The colour as 0xRRGGBB.</param>
internal sealed record Paint(string Name, int Rgb)
{
    public static Paint Panel { get; } = new("panel", 0xffffff);

    public static Paint Ink { get; } = new("ink", 0x17202e);

    public static Paint Muted { get; } = new("muted", 0x5a6675);

    public static Paint Grid { get; } = new("grid", 0xe9ecf0);

    public static Paint Faint { get; } = new("faint", 0x9aa6b5);

    public static Paint Accent { get; } = new("accent", 0x1d5fbf);

    public static Paint LightAccent { get; } = new("accent2", 0x7fb0ea);

    public static Paint Good { get; } = new("good", 0x14713d);

    public static Paint GoodArea { get; } = new("good-area", 0xc4e8d1);

    public static Paint Bad { get; } = new("bad", 0xb42318);

    public static Paint BadArea { get; } = new("bad-area", 0xfbd5d1);

    public static Paint Unsure { get; } = new("unsure", 0x8a5a00);

    public static Paint UnsureArea { get; } = new("unsure-area", 0xfbe9bb);
}
