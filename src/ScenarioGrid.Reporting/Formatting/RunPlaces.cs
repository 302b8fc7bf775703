using System.Text.RegularExpressions;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Plugins;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Reporting.Formatting;

/// <summary>The places of a run and its plug-ins on this machine, which stored commands leave open.</summary>
/// <param name="folder">The path of the run folder.</param>
/// <param name="catalog">The kinds of this process.</param>
public sealed partial class RunPlaces(string folder, ComponentCatalog catalog)
{
    /// <summary>The word that stands for the run folder.</summary>
    public const string Folder = "PATH_OF_THIS_RUN_FOLDER";

    /// <summary>The path of the run folder.</summary>
    public string FolderPath => folder;

    /// <summary>Returns the word that stands for the file of a plug-in. It stays if that is not loaded.</summary>
    public static string FormatPlugin(string name) => $"PATH/{name}.dll";

    /// <summary>Puts the paths into the commands within a text.</summary>
    public string Apply(string text) => Placeholder().Replace(text, match => ShellCommand.Quote(Find(match)));

    [GeneratedRegex(Folder + @"(?<file>/\S+)?|(?<=--plugin )PATH/\S+")]
    private static partial Regex Placeholder();

    private string Find(Match match) => match switch
    {
        { Value: Folder } => folder,
        _ when match.Groups["file"].Success => folder.Replace(Path.DirectorySeparatorChar, '/') + match.Groups["file"],
        _ => Plugin.FindAll(catalog).FirstOrDefault(plugin => FormatPlugin(plugin.Id.Name) == match.Value)?.FullPath
            ?? match.Value,
    };
}
