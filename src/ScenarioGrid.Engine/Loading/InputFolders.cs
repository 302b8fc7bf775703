using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.MarketData;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The folders from which a campaign may read files.</summary>
/// <remarks>A campaign may come from another person. It may read only files that lie below its own folder, or below a
/// folder that the user names, after all links are resolved.</remarks>
/// <param name="CampaignFolder">The folder of the campaign file, from which relative names start.</param>
/// <param name="ExtraFolder">Another allowed folder, or null.</param>
internal sealed record InputFolders(string CampaignFolder, string? ExtraFolder)
{
    /// <summary>Returns the path to open for a file name, without links, or null after reporting a problem.</summary>
    /// <remarks>The result does not reveal whether a file outside the allowed folders exists.</remarks>
    public string? Resolve(SpecScalar name, DiagnosticBag problems)
    {
        try
        {
            var path = RealPath.Resolve(Path.Combine(CampaignFolder, name.Text));
            if (RealPath.IsBelow(path, CampaignFolder) || (ExtraFolder is { } extra && RealPath.IsBelow(path, extra)))
            {
                return path;
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            // A path that cannot be resolved is not known to be allowed.
        }

        problems.Add(name, "SERIES_FOLDER", $"{Diagnostic.Quote(name.Text)} does not resolve to a file below the "
            + "campaign's folder; put it there, or allow its folder with --prices FOLDER");
        return null;
    }
}
