using System.Security.Cryptography;
using System.Text;

namespace ScenarioGrid.Reporting.Html;

/// <summary>The style sheet and scripts that are embedded in every HTML report.</summary>
public static class ReportAssets
{
    /// <summary>The style sheet.</summary>
    public static string Style { get; } = Read("report.css");

    /// <summary>The Apache ECharts library.</summary>
    public static string ChartLibrary { get; } = Read("echarts.js");

    /// <summary>The script that draws the charts.</summary>
    public static string Script { get; } = Read("report.js");

    /// <summary>A content security policy that allows only these three assets, identified by their hashes.</summary>
    internal static string ContentSecurityPolicy { get; } =
        $"default-src 'none'; script-src {Hash(ChartLibrary)} {Hash(Script)}; style-src {Hash(Style)}; "
        + "img-src data:; base-uri 'none'; form-action 'none'";

    private static string Hash(string text) =>
        $"'sha256-{Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(text)))}'";

    /// <summary>Reads an embedded file. Line endings are normalised, as browsers do before they hash.</summary>
    private static string Read(string name)
    {
        using var stream = typeof(ReportAssets).Assembly.GetManifestResourceStream($"ScenarioGrid.Reports.{name}")!;
        using var reader = new StreamReader(stream, Encoding.UTF8);
        return reader.ReadToEnd().ReplaceLineEndings("\n");
    }
}
