using System.CommandLine;
using System.Text;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Starters;
using ScenarioGrid.Storage;
using ScenarioGrid.Web.Endpoints;

namespace ScenarioGrid.Cli.Commands.Authoring;

/// <summary>The <c>init</c> command: writes a campaign file and its schema. It never overwrites a file.</summary>
internal sealed class InitCommand
{
    private readonly PositionInput _book = new();

    private readonly Argument<string> _template = new("template")
    {
        Description = "Template to start from: " + string.Join(", ", ExampleCampaigns.Names),
        HelpName = "template",
        DefaultValueFactory = _ => ExampleCampaigns.DefaultName,
    };

    private readonly Option<string> _folder = new("--dir")
    {
        Description = "Folder to write to",
        HelpName = "folder",
        DefaultValueFactory = _ => ".",
    };

    private readonly Option<string> _markets = new("--markets")
    {
        Description = "Markets for the price factors of the book, as 'calibrate --out' writes them",
        HelpName = "file",
    };

    public static Command Create() => new InitCommand().CreateCommand();

    /// <summary>Returns the name by which a campaign refers to a file. A file outside its folder must be copied.
    /// </summary>
    private static string GetLocalName(string path, string folder)
    {
        var relative = Path.GetRelativePath(folder, path).Replace(Path.DirectorySeparatorChar, '/');
        var isOutside = Path.IsPathRooted(relative) || relative.StartsWith("../", StringComparison.Ordinal);
        return isOutside ? Path.GetFileName(path) : relative;
    }

    private Command CreateCommand()
    {
        _template.CompletionSources.Add(_ => ExampleCampaigns.Names);
        var command = new Command("init", "Create campaign.yaml from a template or for your own book.\n\n"
            + "With --positions and --assets, the campaign has a market, an oracle and a venue for each price factor "
            + "of the book, and marks the values that you should replace.\n\n"
            + "Example: scenariogrid init oracle-window --dir my-campaign\n\n"
            + "Example: scenariogrid init --positions positions.csv --assets assets.csv --markets markets.yaml")
        {
            _template, _folder, _markets,
        };
        _book.AddAsOptionsTo(command);
        command.SetAction(parsed => _book.IsGiven(parsed) ? WriteForBook(parsed) : WriteTemplate(parsed));
        return command;
    }

    private int WriteTemplate(ParseResult parsed)
    {
        CommonOptions.Require(parsed.GetValue(_markets) is null, "--markets needs --positions FILE and --assets FILE");
        var name = parsed.GetValue(_template)!;
        if (!ExampleCampaigns.Names.Contains(name))
        {
            throw new CommandException(ExitCode.NotFound,
                $"there is no template '{name}'{Suggestion.Text(name, ExampleCampaigns.Names)}; "
                + $"known: {string.Join(", ", ExampleCampaigns.Names)}");
        }

        var inputs = ExampleCampaigns.FindInputFiles(name);
        var campaign = Write(parsed, ExampleCampaigns.Read(name), inputs);
        ExampleCampaigns.WriteInputFiles(inputs, parsed.GetValue(_folder)!);
        Terminal.WriteError($"next: scenariogrid plan {campaign}, then: scenariogrid run {campaign}");
        return ExitCode.Ok;
    }

    private int WriteForBook(ParseResult parsed)
    {
        CommonOptions.Require(
            parsed.GetResult(_template) is not { Tokens.Count: > 0 }, "give a template or --positions, but not both");
        var folder = parsed.GetValue(_folder)!;
        var markets = parsed.GetValue(_markets);
        CommonOptions.Require(markets is null || File.Exists(markets), $"--markets: there is no file '{markets}'");
        CommonOptions.Require(folder.Length > 0, "--dir needs the name of a folder");
        var problems = new DiagnosticBag();
        var book = _book.Read(parsed, problems);
        List<string> paths = [_book.GetPath(parsed), _book.GetAssetsPath(parsed)];
        if (markets is not null)
        {
            paths.Add(markets);
        }

        var names = paths.ConvertAll(path => GetLocalName(path, folder));
        CommonOptions.Require(names.Distinct().Count() == names.Count, "two input files have one name; rename one");
        var files = new StarterFiles(names[0], names[1], names.ElementAtOrDefault(2))
        {
            Options = _book.GetOptions(parsed),
        };
        var text = StarterCampaign.Create(book, files, markets, problems) ?? throw new CommandException(problems);
        var copies = paths.Zip(names, (Path, Name) => (Path, Name))
            .Where(file => Path.GetFullPath(file.Path) != Path.GetFullPath(Path.Combine(folder, file.Name))).ToList();
        var campaign = Write(parsed, Encoding.UTF8.GetBytes(text), copies.Select(file => file.Name));
        copies.ForEach(file => File.Copy(file.Path, Path.Combine(folder, file.Name)));
        Terminal.WriteError($"next: replace the values marked ASSUMED, then: scenariogrid validate {campaign}");
        return ExitCode.Ok;
    }

    /// <summary>Writes the campaign and its schema, and lists them with the inputs that the caller adds.</summary>
    /// <returns>The path of the campaign.</returns>
    private string Write(ParseResult parsed, byte[] text, IEnumerable<string> inputs)
    {
        var folder = parsed.GetValue(_folder)!;
        var campaign = Path.Combine(folder, "campaign.yaml");
        var schema = Path.Combine(folder, "scenariogrid.schema.json");
        string[] files = [campaign, schema, .. inputs.Select(input => Path.Combine(folder, input))];
        foreach (var file in files)
        {
            CommonOptions.Require(!File.Exists(file),
                $"{file} exists and is not overwritten; choose another folder with --dir");
        }

        Directory.CreateDirectory(folder);
        var schemaText = XmlDocs.CreateSchema(parsed.GetDocumentedCatalog()) + "\n";
        AtomicFile.Write(schema, s => s.Write(Encoding.UTF8.GetBytes(schemaText)));
        AtomicFile.Write(campaign, s => s.Write(text));
        Array.ForEach(files, Terminal.WriteLine);
        return campaign;
    }
}
