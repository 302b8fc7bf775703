using System.CommandLine;
using System.Text;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Memo;
using ScenarioGrid.Reporting.Starters;
using ScenarioGrid.Storage;
using ScenarioGrid.Web.Endpoints;

namespace ScenarioGrid.Cli.Commands.Authoring;

/// <summary>The <c>init</c> command: writes a campaign file and its schema. It never overwrites a file.</summary>
internal sealed class InitCommand
{
    private readonly PositionInput _book = new();
    private readonly FactorOptions _factors = new();

    private readonly Argument<string?> _template = new("template")
    {
        Description = "Template, or the name of an example; omit it to choose from a menu",
        HelpName = "template",
        Arity = ArgumentArity.ZeroOrOne,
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

    private static StarterDepth WithLocalName(StarterDepth depth, string folder) =>
        depth.File is { } path ? depth with { File = GetLocalName(path, folder) } : depth;

    /// <summary>Throws a usage error if the book does not fit the campaign, so that no unusable file is left.</summary>
    private static void RequireValid(string text, string[] folders, ParseResult parsed)
    {
        var problems = new DiagnosticBag();
        string[] existing = [.. folders.Select(folder => Path.GetFullPath(folder)).Where(Directory.Exists)];
        var inputs = InputFiles.Search(existing, parsed.GetCatalog());
        CampaignSource.Open("campaign.yaml", Encoding.UTF8.GetBytes(text), inputs, problems)?.Bind([], problems);
        var reasons = string.Join(". ", problems.Sorted().Select(problem => problem.Message).Distinct());
        CommonOptions.Require(!problems.HasErrors, $"the inputs do not fit this template: {reasons}");
    }

    private Command CreateCommand()
    {
        _template.CompletionSources.Add(_ => ExampleCampaigns.Names);
        var command = new Command("init", "Create campaign.yaml from a template or for your own book.\n\n"
            + string.Concat(Template.All.Select(template => $"{template}\n"))
            + "\nWith --positions and --assets, a lender's campaign uses your accounts instead of synthetic ones.\n\n"
            + "Example: scenariogrid init bridge --dir my-bridge\n\n"
            + "Example: scenariogrid init aave-v3 --positions positions.csv --assets assets.csv "
            + "--change wstETH.supplyCap=450000")
        {
            _template, _folder, _markets, _factors.Depth, _factors.Oracle,
        };
        _book.AddAsOptionsTo(command);
        command.SetAction(Run);
        return command;
    }

    private int Run(ParseResult parsed)
    {
        CommonOptions.Require(parsed.GetValue(_folder)!.Length > 0, "--dir needs the name of a folder");
        var name = parsed.GetValue(_template);
        if (name is not null && !ExampleCampaigns.Names.Contains(name))
        {
            throw new CommandException(ExitCode.NotFound, TemplateChoice.DescribeUnknown(name, parsed.GetCatalog()));
        }

        if (_book.IsGiven(parsed))
        {
            var protocol = name is null ? LendingProtocol.Unknown : Template.Find(name)?.Lender;
            var lenders = Template.All.Where(template => template.Lender is not null).Select(template => template.Name);
            return WriteForBook(parsed, protocol ?? throw new CommandException(
                ExitCode.Usage, $"--positions needs one of the templates {string.Join(", ", lenders)}"));
        }

        foreach (var option in new Option[] { _markets, _factors.Depth, _factors.Oracle })
        {
            CommonOptions.Require(
                parsed.GetResult(option) is null, $"{option.Name} needs --positions FILE and --assets FILE");
        }

        // A script must not wait for an answer.
        name ??= TemplateChoice.Ask(Console.IsInputRedirected ? TextReader.Null : Console.In);
        return WriteTemplate(parsed, name);
    }

    private int WriteTemplate(ParseResult parsed, string name)
    {
        var inputs = ExampleCampaigns.FindInputFiles(name);
        var campaign = Write(parsed, ExampleCampaigns.Read(name), inputs);
        ExampleCampaigns.WriteInputFiles(inputs, parsed.GetValue(_folder)!);
        var edit = Template.Find(name) is null ? "" : "edit the values marked REPLACE, then: ";
        Terminal.WriteError($"next: {edit}{ShellCommand.Format(["run", campaign])}");
        return ExitCode.Ok;
    }

    private int WriteForBook(ParseResult parsed, LendingProtocol protocol)
    {
        var folder = parsed.GetValue(_folder)!;
        var markets = parsed.GetValue(_markets);
        CommonOptions.Require(markets is null || File.Exists(markets), $"--markets: there is no file '{markets}'");
        var problems = new DiagnosticBag();
        var book = _book.Read(parsed, problems);
        var options = _book.GetOptions(parsed);
        string?[] given = [_book.GetPath(parsed), _book.GetAssetsPath(parsed), markets, options.ModesPath];
        var paths = given.OfType<string>().ToList();
        var proposal = _book.ReadProposal(parsed, book);
        var question = new StarterQuestion(protocol, proposal);
        var factors = question.FindFactors(book);
        var depths = _factors.ReadDepths(parsed, factors);
        paths.AddRange(depths.Values.Select(depth => depth.File).OfType<string>().DistinctBy(Path.GetFullPath));
        var names = paths.ConvertAll(path => GetLocalName(path, folder));
        CommonOptions.Require(names.Distinct().Count() == names.Count, "two input files have one name; rename one");
        var files = new StarterFiles(names[0], names[1], markets is null ? null : names[2])
        {
            Options = options with { ModesName = options.ModesPath is { } modes ? GetLocalName(modes, folder) : null },
        };
        question = question with
        {
            Depths = depths.ToDictionary(pair => pair.Key, pair => WithLocalName(pair.Value, folder)),
            Oracles = _factors.ReadOracles(parsed, factors),
        };
        var text = StarterCampaign.Create(book, files, markets, problems, question)
            ?? throw new CommandException(problems);
        if (protocol != LendingProtocol.Unknown || proposal is not null || depths.Count + question.Oracles.Count > 0)
        {
            RequireValid(text, [folder, .. paths.Select(path => Path.Combine(path, ".."))], parsed);
        }

        var copies = paths.Zip(names, (Path, Name) => (Path, Name))
            .Where(file => Path.GetFullPath(file.Path) != Path.GetFullPath(Path.Combine(folder, file.Name))).ToList();
        var campaign = Write(parsed, Encoding.UTF8.GetBytes(text), copies.Select(file => file.Name));
        copies.ForEach(file => File.Copy(file.Path, Path.Combine(folder, file.Name)));
        Terminal.WriteError($"next: replace the values marked ASSUMED, then: {ShellCommand.Format(["run", campaign])}");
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
