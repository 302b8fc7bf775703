using System.Collections.Concurrent;
using System.IO.Compression;
using System.Text;
using OfficeIMO.Drawing;

namespace ScenarioGrid.Reporting.Drawing;

/// <summary>Writes a <see cref="Picture"/> as a PNG image with two pixels per CSS pixel.</summary>
/// <remarks>Each glyph is rasterised once per process and then copied, which is much faster than filling its outline
/// every time.</remarks>
internal sealed class PngWriter
{
    public const int Scale = 2;

    private const int Width = Picture.Width * Scale;
    private const int Channels = 3;
    private const int BitDepth = 8;
    private const int RgbColourType = 2;

    /// <summary>The bytes per row. A row starts with its filter type, which is 0 for none.</summary>
    private const int Stride = 1 + Width * Channels;

    /// <summary>The number of cached glyphs above which the cache is emptied.</summary>
    private const int MaxGlyphs = 4096;

    private static readonly ConcurrentDictionary<(Rune Rune, int Size), Glyph> Glyphs = new();

    private readonly int _height;
    private readonly byte[] _rows;

    private PngWriter(int height)
    {
        _height = height;
        _rows = new byte[height * Stride];
    }

    public static byte[] Write(Picture picture)
    {
        var writer = new PngWriter(picture.Height * Scale);
        writer.Fill(new Box(0, 0, Picture.Width, picture.Height, Paint.Panel));
        foreach (var shape in picture.Shapes)
        {
            if (shape is Box box)
            {
                writer.Fill(box);
            }
            else if (shape is Segment segment)
            {
                writer.Draw(segment);
            }
            else
            {
                writer.Print((Caption)shape);
            }
        }

        return writer.Encode();
    }

    private static int ToPixels(double length) => (int)Math.Round(length * Scale);

    private static Glyph Rasterise((Rune Rune, int Size) key)
    {
        // The padding holds the parts of a glyph that extend beyond its advance and its line.
        var size = key.Size * Scale;
        var padding = size / 4;
        var width = (int)(ChartFont.GetAdvance(key.Rune) * size) + 2 * padding;
        var image = new OfficeRasterImage(width, size + 2 * padding, OfficeColor.Black);
        var top = size - ChartFont.Face.BaselineOffset(size);
        var outline = ChartFont.Face.GetTextContours(key.Rune.ToString(), padding, top, size);
        new OfficeRasterCanvas(image, ChartFont.Face).FillPolygonsNonZero(outline, OfficeColor.White);
        return new Glyph(-padding, -size, width, image.GetPixels());
    }

    private void Fill(Box box)
    {
        var left = Math.Clamp(ToPixels(box.Left), 0, Width);
        var right = Math.Clamp(ToPixels(box.Left + box.Width), left, Width);
        var line = new byte[(right - left) * Channels];
        for (var offset = 0; offset < line.Length; offset += Channels)
        {
            Blend(line.AsSpan(offset), box.Paint.Rgb, byte.MaxValue);
        }

        var bottom = Math.Min(ToPixels(box.Top + box.Height), _height);
        for (var y = Math.Max(ToPixels(box.Top), 0); y < bottom; y++)
        {
            line.CopyTo(_rows, y * Stride + 1 + left * Channels);
        }
    }

    /// <summary>Covers each pixel according to its distance from a line.</summary>
    private void Draw(Segment line)
    {
        static (int First, int End) GetRange(double a, double b, int size) =>
            (Math.Max(ToPixels(Math.Min(a, b) - 2), 0), Math.Min(ToPixels(Math.Max(a, b) + 2), size));

        var (left, right) = GetRange(line.X1, line.X2, Width);
        var (top, bottom) = GetRange(line.Y1, line.Y2, _height);
        var length = line.Length;
        var cosine = (line.X2 - line.X1) / length;
        var sine = (line.Y2 - line.Y1) / length;
        for (var y = top; y < bottom; y++)
        {
            for (var x = left; x < right; x++)
            {
                var dx = (x + 0.5) / Scale - line.X1;
                var dy = (y + 0.5) / Scale - line.Y1;
                var along = Math.Clamp(dx * cosine + dy * sine, 0, length);
                dx -= along * cosine;
                dy -= along * sine;
                var coverage = Math.Min((Segment.Radius - Math.Sqrt(dx * dx + dy * dy)) * Scale + 0.5, 1);
                if (coverage > 0)
                {
                    Blend(_rows.AsSpan(y * Stride + 1 + x * Channels), line.Paint.Rgb, (int)(coverage * byte.MaxValue));
                }
            }
        }
    }

    private void Print(Caption caption)
    {
        if (Glyphs.Count > MaxGlyphs)
        {
            Glyphs.Clear();
        }

        var x = caption.Left;
        foreach (var rune in caption.Text.EnumerateRunes())
        {
            var glyph = Glyphs.GetOrAdd((rune, caption.Size), Rasterise);
            Copy(glyph, ToPixels(x) + glyph.Left, ToPixels(caption.Baseline) + glyph.Top, caption.Paint.Rgb);
            x += ChartFont.GetAdvance(rune) * caption.Size;
        }
    }

    private void Copy(Glyph glyph, int left, int top, int rgb)
    {
        for (var pixel = 0; pixel < glyph.Rgba.Length / 4; pixel++)
        {
            var coverage = glyph.Rgba[4 * pixel];
            if (coverage == 0)
            {
                continue;
            }

            var x = left + pixel % glyph.Width;
            var y = top + pixel / glyph.Width;
            if (x is >= 0 and < Width && y >= 0 && y < _height)
            {
                Blend(_rows.AsSpan(y * Stride + 1 + x * Channels), rgb, coverage);
            }
        }
    }

    private static void Blend(Span<byte> pixel, int rgb, int coverage)
    {
        for (var channel = 0; channel < Channels; channel++)
        {
            var level = (byte)(rgb >> (BitDepth * (Channels - 1 - channel)));
            pixel[channel] = (byte)((level * coverage + pixel[channel] * (byte.MaxValue - coverage)) / byte.MaxValue);
        }
    }

    private byte[] Encode()
    {
        using var compressed = new MemoryStream();
        using (var zlib = new ZLibStream(compressed, new ZLibCompressionOptions { CompressionLevel = 3 }, true))
        {
            zlib.Write(_rows);
        }

        return OfficePngWriter.CreateFromCompressedScanlines(
            Width, _height, BitDepth, RgbColourType, compressed.ToArray());
    }

    /// <summary>A glyph in white on black. Its position is relative to its origin on the baseline.</summary>
    private sealed record Glyph(int Left, int Top, int Width, byte[] Rgba);
}
