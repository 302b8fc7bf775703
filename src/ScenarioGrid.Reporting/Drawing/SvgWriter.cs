using System.Globalization;
using System.Xml.Linq;

namespace ScenarioGrid.Reporting.Drawing;

/// <summary>Writes a <see cref="Picture"/> as SVG, which is valid both as a file and inside an HTML page.</summary>
/// <remarks>It has no style sheet or style attribute, because the report's content security policy forbids them.
/// </remarks>
internal static class SvgWriter
{
    private static readonly XNamespace Svg = "http://www.w3.org/2000/svg";

    public static string Write(Picture picture)
    {
        var root = new XElement(
            Svg + "svg",
            new XAttribute("viewBox", FormattableString.Invariant($"0 0 {Picture.Width} {picture.Height}")),
            CreateLength("width", Picture.Width),
            CreateLength("height", picture.Height),
            new XAttribute("font-family", ChartFont.Families),
            new XAttribute("role", "img"));
        root.Add(new XElement(Svg + "title", picture.Title), new XElement(Svg + "desc", picture.Description));
        root.Add(picture.Shapes.Prepend(new Box(0, 0, Picture.Width, picture.Height, Paint.Panel)).Select(Convert));
        return root.ToString(SaveOptions.DisableFormatting);
    }

    private static XElement Convert(Shape shape)
    {
        var element = shape switch
        {
            Box box => ConvertBox(box),
            Segment segment => ConvertSegment(segment),
            _ => ConvertCaption((Caption)shape),
        };
        var colour = shape.Paint.Rgb.ToString("x6", CultureInfo.InvariantCulture);
        element.Add(new XAttribute("fill", $"#{colour}"), new XAttribute("class", $"paint-{shape.Paint.Name}"));
        return element;
    }

    private static XElement ConvertBox(Box box) => new(
        Svg + "rect", CreateLength("x", box.Left), CreateLength("y", box.Top), CreateLength("width", box.Width),
        CreateLength("height", box.Height));

    /// <summary>Writes a line as a polygon, because the report's themes replace only the colours of fills.</summary>
    private static XElement ConvertSegment(Segment line)
    {
        var dx = Segment.Radius * (line.Y2 - line.Y1) / line.Length;
        var dy = Segment.Radius * (line.X1 - line.X2) / line.Length;
        double[] corners =
        [
            line.X1 + dx, line.Y1 + dy, line.X2 + dx, line.Y2 + dy,
            line.X2 - dx, line.Y2 - dy, line.X1 - dx, line.Y1 - dy,
        ];
        var points = corners.Select(value => value.ToString("0.#", CultureInfo.InvariantCulture));
        return new XElement(Svg + "polygon", new XAttribute("points", string.Join(' ', points)));
    }

    /// <summary>Writes a text with its measured width, so that it also fits in a wider font.</summary>
    private static XElement ConvertCaption(Caption caption) => new(
        Svg + "text", CreateLength("x", caption.X), CreateLength("y", caption.Baseline),
        CreateLength("font-size", caption.Size), CreateLength("textLength", caption.Width),
        new XAttribute("lengthAdjust", "spacingAndGlyphs"),
        new XAttribute("text-anchor", caption.Anchor.ToString().ToLowerInvariant()), caption.Text);

    private static XAttribute CreateLength(string name, double pixels) =>
        new(name, pixels.ToString("0.#", CultureInfo.InvariantCulture));
}
