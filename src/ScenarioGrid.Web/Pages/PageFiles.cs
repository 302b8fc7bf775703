using System.Security.Cryptography;
using System.Text;
using ScenarioGrid.Reporting.Html;

namespace ScenarioGrid.Web.Pages;

/// <summary>The scripts and the style sheet of the pages.</summary>
internal static class PageFiles
{
    private static readonly string[] StyleSheets =
        ["codemirror.css", "page.css", "what-if.css", "path.css", "monitors.css"];

    private static readonly string[] Scripts =
        ["session.js", "page.js", "system.js", "codemirror.js", "editor.js", "what-if.js"];

    /// <summary>All files by name.</summary>
    public static IReadOnlyDictionary<string, PageFile> All { get; } = Load().ToDictionary(file => file.Name);

    private static IEnumerable<PageFile> Load() =>
    [
        new("page.css", "text/css", ReportAssets.Style + string.Concat(StyleSheets.Select(Read))),
        new("echarts.js", "text/javascript", ReportAssets.ChartLibrary),
        new("report.js", "text/javascript", ReportAssets.Script),
        .. Scripts.Select(name => new PageFile(name, "text/javascript", Read(name))),
    ];

    private static string Read(string name)
    {
        using var stream = typeof(PageFiles).Assembly.GetManifestResourceStream($"ScenarioGrid.Web.{name}")!;
        using var reader = new StreamReader(stream, Encoding.UTF8);
        return reader.ReadToEnd().ReplaceLineEndings("\n");
    }
}

/// <summary>A script or style sheet.</summary>
internal sealed record PageFile(string Name, string MediaType, string Text)
{
    /// <summary>
    /// The URL of the file. It contains a hash of the content, so browsers may cache it indefinitely.
    /// </summary>
    public string Url { get; } =
        $"{Name}?{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(Text)).AsSpan(0, 6))}";
}
