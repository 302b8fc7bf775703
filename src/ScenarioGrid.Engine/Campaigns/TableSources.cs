namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The comments at the top of a stored campaign that name the files from which each table was made.</summary>
/// <remarks>
/// A table does not contain file names, so renaming a file does not change its hash. The campaign's text reaches every
/// run folder and cluster, so the names are kept there. They have no effect on results.
/// </remarks>
public static class TableSources
{
    /// <summary>Returns the names of the files from which a table was made, or none if they are not recorded.</summary>
    /// <param name="campaignText">The text of a campaign.</param>
    /// <param name="hash">The hash of one of its tables.</param>
    public static IReadOnlyList<string> Find(string campaignText, string hash)
    {
        ArgumentNullException.ThrowIfNull(campaignText);
        var prefix = GetPrefix(hash);
        var lines = campaignText.Split('\n').Where(line => line.StartsWith(prefix, StringComparison.Ordinal));
        return [.. lines.Select(line => Uri.UnescapeDataString(line[prefix.Length..].Trim())).Distinct()];
    }

    /// <summary>Returns one comment line per file. The names are percent-encoded, so they cannot end it.</summary>
    internal static string Format(string hash, IEnumerable<string> files) => string.Concat(
        files.Select(file => $"{GetPrefix(hash)}{string.Join('/', file.Split('/').Select(Uri.EscapeDataString))}\n"));

    private static string GetPrefix(string hash) => $"# source of table {hash}: ";
}
