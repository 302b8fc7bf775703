using System.CommandLine;
using System.Text;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Grains.Snapshots;
using ScenarioGrid.Models.Formulas.Options;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Starters.Bridges;
using ScenarioGrid.Starters.Lending;
using ScenarioGrid.Starters.Options;
using ScenarioGrid.Starters.Perpetuals;
using ScenarioGrid.Starters.Systems;
using ScenarioGrid.Web.Endpoints;

namespace ScenarioGrid.Cli.Commands.Authoring;

/// <summary>The <c>init</c> command: writes a campaign file and its schema. It never overwrites a file.</summary>
internal sealed class InitCommand
{
    private readonly PositionInput _book = new();
    private readonly FactorOptions _factors = new();
    private readonly PolicyOptions _policy = new();
    private readonly SystemInput _system = new();
    private readonly DeskInput _desk = new();
    private readonly MarginTermsInput _margin = new();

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

    private readonly Option<string> _transfers = new("--transfers")
    {
        Description = "Withdrawals for the template bridge to replay, with the columns time and amount_usd",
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
    private static async Task RequireValidAsync(
        string text, string[] folders, ParseResult parsed, IInstanceSource? registry = null)
    {
        var problems = new DiagnosticBag();
        string[] existing = [.. folders.Select(folder => Path.GetFullPath(folder)).Where(Directory.Exists)];
        var inputs = InputFiles.Search(existing, parsed.GetCatalog());
        var source = CampaignSource.Open("campaign.yaml", Encoding.UTF8.GetBytes(text), inputs, problems);
        if (source is not null && registry is not null)
        {
            await source.ResolveAsync([], registry);
        }

        source?.Bind([], problems);
        var reasons = string.Join(". ", problems.Sorted().Select(problem => problem.Message).Distinct());
        CommonOptions.Require(!problems.HasErrors, $"the inputs do not fit this template: {reasons}");
    }

    /// <summary>Writes the instances that come from imports, with their tables.</summary>
    private static void WriteImported(SystemSnapshots snapshots, string folder)
    {
        if (snapshots.FormatImported() is { } text)
        {
            ReserveNew(Path.Combine(folder, SystemCampaign.InstancesFile)).Write(text);
        }

        foreach (var table in snapshots.ImportedTables.All)
        {
            var tables = Directory.CreateDirectory(Path.Combine(folder, TableSet.FolderName));
            OutputFile.InOwnFolder(Path.Combine(tables.FullName, table.Hash)).Write(to => to.Write(table.Bytes.Span));
        }
    }

    private static OutputFile ReserveNew(string path) => OutputFile.Reserve(path, OutputKind.New, "--dir");

    private static IEnumerable<string> ListFiles(Dictionary<string, StarterDepth> depths) =>
        depths.Values.Select(depth => depth.File).OfType<string>().DistinctBy(Path.GetFullPath);

    private static List<string> GetLocalNames(List<string> paths, string folder)
    {
        var names = paths.ConvertAll(path => GetLocalName(path, folder));
        CommonOptions.Require(names.Distinct().Count() == names.Count, "two input files have one name; rename one");
        return names;
    }

    private Command CreateCommand()
    {
        _template.CompletionSources.Add(_ => ExampleCampaigns.Names);
        var command = new Command("init", "Create campaign.yaml from a template or for your own book.\n\n"
            + string.Concat(Template.All.Select(template => $"{template}\n"))
            + "\nWith --positions and --assets, the campaign of a lender or of perps uses your own accounts.\n\n"
            + "With --positions and --quotes, the template options compares hedging rules for your own desk. "
            + "With --change or --margin too, it tests the margin of an exchange on its accounts.\n\n"
            + "With --from, it connects lenders, exchanges, funds, venues and bridges in one campaign.\n\n"
            + "Example: scenariogrid init --from '*' ./morpho-blue --crisis october-2025\n\n"
            + "Example: scenariogrid init bridge --dir my-bridge\n\n"
            + "Example: scenariogrid init aave-v3 --positions positions.csv --assets assets.csv "
            + "--change wstETH.supplyCap=450000")
        {
            _template, _folder, _markets, _factors.Depth, _factors.Oracle, _policy.Accept, _policy.MaxBadDebt,
        };
        _book.AddAsOptionsTo(command);
        _system.AddTo(command);
        command.Options.Add(_desk.Quotes);
        command.Options.Add(_margin.Margin);
        command.Options.Add(_transfers);
        command.SetAction(RunAsync);
        return command;
    }

    private async Task<int> RunAsync(ParseResult parsed, CancellationToken stop)
    {
        CommonOptions.Require(parsed.GetValue(_folder)!.Length > 0, "--dir needs the name of a folder");
        var name = parsed.GetValue(_template);
        if (name is not null && !ExampleCampaigns.Names.Contains(name))
        {
            throw new CommandException(ExitCode.NotFound, TemplateChoice.DescribeUnknown(name, parsed.GetCatalog()));
        }

        if (parsed.GetValue(_transfers) is { } transfers)
        {
            return await WriteForBridgeAsync(parsed, name, transfers);
        }

        if (_desk.IsGiven(parsed))
        {
            return await WriteForDeskAsync(parsed, name);
        }

        CommonOptions.Require(!_margin.IsGiven(parsed), "--margin needs accounts with --quotes FILE");
        if (_system.IsGiven(parsed))
        {
            CommonOptions.Require(name is null && !_book.IsGiven(parsed), "--from takes no template and no book");
            return await WriteForSystemAsync(parsed, stop);
        }

        if (_book.IsGiven(parsed) && new ExchangeInput(_book, parsed) is var exchange
            && (name == Template.Exchange || exchange.IsGiven))
        {
            CommonOptions.Require(
                name is null or Template.Exchange, $"a file of markets needs the template {Template.Exchange}");
            return await WriteForExchangeAsync(parsed, exchange);
        }

        if (_book.IsGiven(parsed))
        {
            var protocol = name is null ? LendingProtocol.Unknown : Template.Find(name)?.Lender;
            var names = Template.All.Where(template => template.TakesBook).Select(template => template.Name);
            return await WriteForBookAsync(parsed, protocol ?? throw new CommandException(
                ExitCode.Usage, $"--positions needs one of the templates {string.Join(", ", names)}"));
        }

        Option[] bookOptions = [_markets, _factors.Depth, _factors.Oracle, _policy.Accept, _policy.MaxBadDebt];
        foreach (var option in bookOptions)
        {
            CommonOptions.Require(
                parsed.GetResult(option) is null, $"{option.Name} needs --positions FILE and --assets FILE, or --from");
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

    private async Task<int> WriteForBookAsync(ParseResult parsed, LendingProtocol protocol)
    {
        var folder = parsed.GetValue(_folder)!;
        var markets = GetMarkets(parsed);
        var problems = new DiagnosticBag();
        var book = _book.Read(parsed, problems);
        var options = _book.GetOptions(parsed);
        string?[] given = [_book.GetPath(parsed), _book.GetAssetsPath(parsed), markets, options.ModesPath];
        var paths = given.OfType<string>().ToList();
        var proposal = _book.ReadProposal(parsed, book);
        var question = new StarterQuestion(protocol, proposal);
        book = proposal?.Current.Book ?? book;
        question = question with
        {
            Oracles = _factors.ReadOracles(parsed, question.FindOracleSubjects(book)),
            Policy = _policy.Read(parsed, question.ApplyRules(proposal?.Proposed.Book ?? book)),
        };
        var depths = _factors.ReadDepths(parsed, question.FindFactors(book));
        paths.AddRange(ListFiles(depths));
        var names = GetLocalNames(paths, folder);
        var files = new StarterFiles(names[0], names[1], markets is null ? null : names[2])
        {
            Options = options with { ModesName = options.ModesPath is { } modes ? GetLocalName(modes, folder) : null },
        };
        question = question with
        {
            Depths = depths.ToDictionary(pair => pair.Key, pair => WithLocalName(pair.Value, folder)),
        };
        var missing = new MissingOptions();
        var text = StarterCampaign.Create(book, files, markets, problems, question, missing)
            ?? throw new CommandException(problems);
        CommonOptions.Require(!missing.LacksOracles, missing.Describe() ?? "");
        if (protocol != LendingProtocol.Unknown || proposal is not null || depths.Count + question.Oracles.Count > 0)
        {
            await RequireValidAsync(text, [folder, .. paths.Select(path => Path.Combine(path, ".."))], parsed);
        }

        return WriteStarter(parsed, text, missing.Describe(), paths);
    }

    private async Task<int> WriteForExchangeAsync(ParseResult parsed, ExchangeInput input)
    {
        foreach (var option in new Option[] { _markets, _factors.Oracle, _policy.Accept, _policy.MaxBadDebt })
        {
            CommonOptions.Require(
                parsed.GetResult(option) is null, $"{option.Name} applies only to a lender; edit the campaign instead");
        }

        var folder = parsed.GetValue(_folder)!;
        var book = input.Read(new DiagnosticBag()).Book;
        var proposal = input.ReadProposal(book);
        try
        {
            var depths = _factors.ReadDepths(parsed, [.. ExchangeFactor.List(book, proposal).Select(f => f.Name)]);
            List<string> paths = [_book.GetPath(parsed)!, _book.GetAssetsPath(parsed), .. ListFiles(depths)];
            var names = GetLocalNames(paths, folder);
            var files = new StarterFiles(names[0], names[1], Markets: null) { Options = _book.GetOptions(parsed) };
            var localDepths = depths.ToDictionary(pair => pair.Key, pair => WithLocalName(pair.Value, folder));
            var starter = new ExchangeStarter(book, proposal, files, localDepths);
            var text = starter.Format();
            await RequireValidAsync(text, [folder, .. paths.Select(path => Path.Combine(path, ".."))], parsed);
            return WriteStarter(parsed, text, starter.DescribeMissing(), paths);
        }
        catch (FormatException e)
        {
            throw new CommandException(ExitCode.Usage, e.Message);
        }
    }

    private async Task<int> WriteForSystemAsync(ParseResult parsed, CancellationToken stop)
    {
        var folder = parsed.GetValue(_folder)!;
        var markets = GetMarkets(parsed);
        var errors = new List<string>();
        CommandException Fail() => new(ExitCode.Usage, string.Join('\n', errors));

        var question = _system.ReadQuestion(parsed);
        await using var connection = await _system.ConnectAsync(parsed, stop);
        var snapshots = await _system.ReadAsync(parsed, connection);
        var system = snapshots.Couple(_system.ReadFollows(parsed), errors) ?? throw Fail();
        var depths = _factors.ReadDepths(parsed, system.Markets);
        var paths = ListFiles(depths).Prepend(markets).OfType<string>().ToList();
        var names = GetLocalNames(paths, folder);
        var terms = new StarterQuestion
        {
            Depths = depths.ToDictionary(pair => pair.Key, pair => WithLocalName(pair.Value, folder)),
            Oracles = _factors.ReadOracles(parsed, system.Markets),
            Policy = _policy.Read(parsed, system.Books),
        };
        question = question with { Terms = terms, MarketsFile = markets is null ? null : (markets, names[0]) };
        var (text, notes) = SystemCampaign.Create(system, parsed.GetCatalog(), question, errors) ?? throw Fail();
        var trial = Directory.CreateTempSubdirectory("scenariogrid-init-");
        try
        {
            WriteImported(snapshots, trial.FullName);
            var registry = connection is null ? null : new RegistrySource(connection.Registry, connection.Caller);
            string[] folders = [trial.FullName, folder, .. paths.Select(path => Path.Combine(path, ".."))];
            await RequireValidAsync(text, folders, parsed, registry);
        }
        finally
        {
            trial.Delete(recursive: true);
        }

        string[] added = snapshots.FormatImported() is null ? [] : [SystemCampaign.InstancesFile];
        var exitCode = WriteStarter(parsed, text, notes.Count > 0 ? string.Join('\n', notes) : null, paths, added);
        WriteImported(snapshots, folder);
        return exitCode;
    }

    private async Task<int> WriteForDeskAsync(ParseResult parsed, string? template)
    {
        CommonOptions.Require(template == "options", "--quotes needs the template options: init options --quotes FILE");
        var terms = _margin.Read(parsed, _book.GetChanges(parsed));
        string[] ofExchange = terms is null ? [] : [_margin.Margin.Name, "--change", _factors.Depth.Name];
        _desk.AllowOnly(parsed, ["--positions", _folder.Name, .. ofExchange]);
        var folder = parsed.GetValue(_folder)!;
        var options = _book.GetOptions(parsed);
        var book = _desk.Read(parsed, _book.GetPath(parsed), options, hasOneUnderlying: true, new DiagnosticBag());
        var depths = _factors.ReadDepths(parsed, [book.Markets[0].Name]);
        List<string> paths = [_book.GetPath(parsed)!, parsed.GetRequiredValue(_desk.Quotes), .. ListFiles(depths)];
        var names = GetLocalNames(paths, folder);
        var files = new DeskFiles(book, names[0], names[1], options);
        var depth = depths.Values.Select(given => WithLocalName(given, folder)).FirstOrDefault();
        var text = terms is null
            ? DeskStarter.Create(files, DeskValuation.ComputeValue)
            : new OptionExchangeStarter(files, terms.Terms, depth).Format();
        await RequireValidAsync(text, [folder, .. paths.Select(path => Path.Combine(path, ".."))], parsed);
        return WriteStarter(parsed, text, advice: null, paths);
    }

    private async Task<int> WriteForBridgeAsync(ParseResult parsed, string? name, string path)
    {
        const string Bridge = "bridge";
        CommonOptions.Require(name == Bridge, "--transfers needs the template bridge: init bridge --transfers FILE");
        var unused = parsed.CommandResult.Command.Options.Except([_transfers, _folder])
            .FirstOrDefault(option => parsed.GetResult(option) is { Implicit: false });
        CommonOptions.Require(unused is null, $"{unused?.Name} does not apply to a bridge (--transfers); remove it");
        CommonOptions.Require(File.Exists(path), $"--transfers: there is no file {Diagnostic.Quote(path)}");

        var problems = new DiagnosticBag();
        var record = TransferReader.Read(path, problems) ?? throw new CommandException(problems);
        Terminal.WriteWarnings(problems.Warnings);
        var folder = parsed.GetValue(_folder)!;
        var template = Encoding.UTF8.GetString(ExampleCampaigns.Read(Bridge));
        var text = BridgeStarter.Create(template, record, GetLocalName(path, folder));
        await RequireValidAsync(text, [folder, Path.Combine(path, "..")], parsed);
        return WriteStarter(parsed, text, advice: null, [path], mark: "REPLACE");
    }

    private string? GetMarkets(ParseResult parsed)
    {
        var markets = parsed.GetValue(_markets);
        CommonOptions.Require(markets is null || File.Exists(markets), $"--markets: there is no file '{markets}'");
        return markets;
    }

    /// <summary>Writes a generated campaign, and copies those of its input files that are outside its folder.</summary>
    private int WriteStarter(
        ParseResult parsed, string text, string? advice, List<string> paths, string[]? added = null,
        string mark = "ASSUMED")
    {
        var folder = parsed.GetValue(_folder)!;
        var copies = paths.Zip(GetLocalNames(paths, folder), (Path, Name) => (Path, Name))
            .Where(file => Path.GetFullPath(file.Path) != Path.GetFullPath(Path.Combine(folder, file.Name))).ToList();
        var campaign = Write(parsed, Encoding.UTF8.GetBytes(text), copies.Select(f => f.Name).Concat(added ?? []));
        copies.ForEach(file => File.Copy(file.Path, Path.Combine(folder, file.Name)));
        if (advice is not null)
        {
            Terminal.WriteError(advice);
        }

        Terminal.WriteError($"next: replace the values marked {mark}, then: {ShellCommand.Format(["run", campaign])}");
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
        var reserved = Array.ConvertAll(files, ReserveNew);
        Directory.CreateDirectory(folder);
        reserved[1].Write(SchemaFile.Get(parsed.GetDocumentedCatalog()));
        reserved[0].Write(to => to.Write(text));
        Array.ForEach(files, Terminal.WriteLine);
        return campaign;
    }
}
