using System.Security.Cryptography;
using System.Text;
using ScenarioGrid.Reporting.Html;

namespace ScenarioGrid.Web.Pages;

/// <summary>Scripts and styles that the pages ask for.</summary>
public static class PageFiles
{
    /// <summary>Every file by name.</summary>
    public static IReadOnlyDictionary<string, PageFile> All { get; } = ((PageFile[])[
        new PageFile("page.css", "text/css", string.Concat(
            new[] { "report.css", "codemirror.css", "page.css", "path.css", "explore.css", "reference.css" }
                .Select(Read))),
        .. new[]
        {
            "page.js", "echarts.js", "report.js", "system.js", "explore-chart.js", "explore.js", "codemirror.js",
            "editor.js", "reference.js",
        }.Select(name => new PageFile(name, "text/javascript", Read(name))),
    ]).ToDictionary(f => f.Name);

    /// <summary>Reads a file of the pages, or one that they share with the offline report.</summary>
    private static string Read(string name)
    {
        using var stream = typeof(PageFiles).Assembly.GetManifestResourceStream($"ScenarioGrid.Web.{name}");
        if (stream is null)
        {
            return HtmlReport.Asset(name);
        }

        using var reader = new StreamReader(stream, Encoding.UTF8);
        return reader.ReadToEnd().ReplaceLineEndings("\n");
    }
}

/// <summary>A file of the pages.</summary>
/// <param name="Name">Name.</param>
/// <param name="Type">Media type.</param>
/// <param name="Text">What is in it.</param>
public sealed record PageFile(string Name, string Type, string Text)
{
    /// <summary>Where it is asked for: another address after every change, so that a browser may keep it.</summary>
    public string Address { get; } =
        $"/{Name}?{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(Text)).AsSpan(0, 6))}";
}
