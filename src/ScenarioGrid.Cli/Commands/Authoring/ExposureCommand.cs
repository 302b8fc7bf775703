using System.CommandLine;
using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Html;
using ScenarioGrid.Reporting.Tables;

namespace ScenarioGrid.Cli.Commands.Authoring;

/// <summary>The <c>exposure</c> command: prints the exact figures of a campaign or of a book.</summary>
internal sealed class ExposureCommand
{
    private const int MaxListedAccounts = 10_000;

    private readonly PositionInput _input = new();
    private readonly CampaignArguments _campaign = new();
    private readonly DeskExposureCommand _desk = new();
    private readonly Option<string> _output = CommonOptions.Output("table", "json");
    private readonly Option<bool> _json = new("--json") { Description = "Print JSON, as --output json does" };
    private readonly Option<bool> _noColor = CommonOptions.NoColor();

    private readonly Option<string[]> _shocks = new("--shock")
    {
        Description = "Price move of an asset, a price factor or 'all' volatile assets, such as ETH=-30%; repeatable",
        HelpName = "name=move",
    };

    private readonly Option<string> _html = new("--html")
    {
        Description = "Also write a self-contained page with charts",
        HelpName = "file",
    };

    private readonly Option<int> _top = new("--top")
    {
        Description = "Number of largest borrowers to list",
        HelpName = "n",
        DefaultValueFactory = _ => BookExposure.DefaultLargestAccounts,
    };

    private OutputFile? _page;

    public static Command Create() => new ExposureCommand().CreateCommand();

    private Command CreateCommand()
    {
        var command = new Command("exposure",
            "Show attack routes and exact figures, without simulation.\n\n"
            + "For a campaign, it shows what each attack route needs and takes, its annual rate if one is known, and "
            + "the exact figures of every instance. It compares the current configuration with the proposal, or with "
            + "--change instance.parameter=value.\n\n"
            + "For a book, it shows totals, concentration, the largest accounts, health factors, and the debt that is "
            + "liquidatable after price moves, depegs and threshold cuts. All --shock moves apply together, and an "
            + "asset's own move takes precedence over that of its factor. "
            + "With --change, it compares cap usage, open credit, liquidatable debt and rates before and after.\n\n"
            + "For perpetuals, --assets names a file of markets and margin tiers. It reconciles the accounts with the "
            + "exchange's liquidation prices, and shows what a --shock or a --change of the terms liquidates.\n\n"
            + "Example: scenariogrid exposure campaign.yaml --change bridge.threshold=13\n\n"
            + "Example: scenariogrid exposure positions.csv --assets assets.csv --shock ETH=-30%\n\n"
            + "Example: scenariogrid exposure --assets assets.csv --modes modes.csv --change rsETH.supplyCap=530000");
        _input.AddTo(command);
        CommonOptions.AddTo(command, _shocks, _top, _campaign.Set, _campaign.Data, _html, _json, _output, _noColor);
        _campaign.Registry.AddTo(command);
        _desk.AddTo(command);
        command.SetAction(RunAsync);
        return command;
    }

    private async Task<int> RunAsync(ParseResult parsed, CancellationToken stop)
    {
        CommonOptions.Require(parsed.GetValue(_html) is not ("" or "-"), "--html needs the name of a file");
        _page = parsed.GetValue(_html) is { } html ? OutputFile.Reserve(html, OutputKind.Page, _html.Name) : null;
        if (_desk.IsGiven(parsed))
        {
            var desk = _desk.Compute(parsed, _input, parsed.GetValue(_shocks) ?? []);
            Print(parsed, () => DeskJson.Serialise(desk), to => DeskPrinter.Print(desk, to));
        }
        else if (_input.GetPath(parsed) is { } path && IsCampaign(path))
        {
            var option = FindGiven(parsed, [.. _input.FileOptions, _shocks, _top]);
            CommonOptions.Require(option is null, $"{option} applies to a book, but {path} is a campaign; remove it");
            ShowCampaign(parsed, await _campaign.ReadAsync(path, parsed, stop));
        }
        else
        {
            var option = FindGiven(parsed, [_campaign.Set, _campaign.Data]) ?? _campaign.Registry.FindGiven(parsed);
            CommonOptions.Require(option is null, $"{option} applies only to a campaign file (.yaml); remove it");
            ShowBook(parsed);
        }

        return ExitCode.Ok;
    }

    private static bool IsCampaign(string path) =>
        path == "-" || Path.GetExtension(path).ToLowerInvariant() is ".yaml" or ".yml";

    private static string? FindGiven(ParseResult parsed, Option[] options) =>
        Array.Find(options, option => parsed.GetResult(option) is { Implicit: false })?.Name;

    private static Campaign Propose(Campaign campaign, string[] changes)
    {
        var names = new HashSet<string>();
        foreach (var change in changes)
        {
            var parts = change.Split('=', 2);
            CommonOptions.Require(parts is [{ Length: > 0 }, { Length: > 0 }],
                $"--change is {Diagnostic.Quote(change)}; write instance.parameter=value");
            CommonOptions.Require(names.Add(parts[0]), $"--change sets {parts[0]} twice; remove one of them");
        }

        try
        {
            return changes.Length == 0 ? campaign : campaign.WithProposal(changes);
        }
        catch (CampaignException e)
        {
            var errors = e.Diagnostics.Select(error => $"--change: {error.Message}");
            throw new CommandException(ExitCode.Usage, string.Join('\n', errors));
        }
    }

    private void ShowCampaign(ParseResult parsed, Campaign campaign)
    {
        var exposure = new CampaignExposure(Propose(campaign, _input.GetChanges(parsed)));
        var summary = ExposureSummary.Create(exposure);
        var warnings = campaign.Warnings;
        WritePage(parsed, version => new(summary, warnings) { Name = summary.Title, EngineVersion = version });
        Print(parsed, () => ExposureJson.Serialise(exposure, warnings), to => ExposurePrinter.Print(summary, to));
    }

    private void ShowBook(ParseResult parsed)
    {
        var top = parsed.GetValue(_top);
        CommonOptions.Require(top is >= 1 and <= MaxListedAccounts, $"--top must be between 1 and {MaxListedAccounts}");
        if (new ExchangeInput(_input, parsed) is { IsGiven: true } exchange)
        {
            ShowExchange(parsed, exchange, top);
            return;
        }

        var problems = new DiagnosticBag();
        var book = _input.Read(parsed, problems);
        var proposal = _input.ReadProposal(parsed, book);
        var describesAccounts = proposal is null && _input.GetPath(parsed) is not null;
        foreach (var option in new Option[] { _shocks, _top })
        {
            CommonOptions.Require(describesAccounts || parsed.GetResult(option) is null or { Implicit: true },
                $"{option.Name} needs a file of positions, and cannot be combined with --change");
        }

        var warnings = problems.Warnings;
        var name = $"Exposure of {Path.GetFileName(_input.GetPath(parsed) ?? _input.GetAssetsPath(parsed))}";
        if (proposal is not null)
        {
            var change = ChangeSummary.Create(proposal);
            WritePage(parsed, version => new(change, warnings) { Name = change.Title, EngineVersion = version });
            var changesPrice = proposal.Changes.Any(term => term.Setting.Term == BookTerm.Price);
            Print(
                parsed, () => ExposureJson.Serialise(proposal, warnings),
                to => ExposurePrinter.Print(change, changesPrice, to));
        }
        else if (describesAccounts)
        {
            var exposure = new BookExposure(book, ParseShock(parsed, book.Assets), top);
            WritePage(parsed, version => new(exposure, warnings) { Name = name, EngineVersion = version });
            Print(parsed, () => ExposureJson.Serialise(exposure, warnings), to => ExposurePrinter.Print(exposure, to));
        }
        else
        {
            WritePage(parsed, version => new(book, warnings) { Name = name, EngineVersion = version });
            Print(parsed, () => ExposureJson.Serialise(book, warnings), to => ExposurePrinter.Print(book, to));
        }
    }

    private void ShowExchange(ParseResult parsed, ExchangeInput input, int top)
    {
        const string Next = "Use --shock BTC=-20% or --change BTC.initialMargin=5%, and --json for all markets. To "
            + "simulate the book, give the same files and changes to 'scenariogrid init perps --positions FILE'.";
        var problems = new DiagnosticBag();
        var loaded = input.Read(problems);
        var shock = ParseShock(parsed, loaded.Book.ListAssets());
        var exposure = new MarginExposure(loaded, shock, input.ReadProposal(loaded.Book), top);
        var summary = MarginSummary.Create(exposure, $"Exposure of {Path.GetFileName(_input.GetPath(parsed))}");
        var warnings = problems.Warnings;
        WritePage(parsed, version => new(summary, warnings) { Name = summary.Title, EngineVersion = version });
        Print(parsed, () => MarginJson.Serialise(exposure, warnings), to => ExposurePrinter.Print(summary, to, Next));
    }

    private void WritePage(ParseResult parsed, Func<string, ExposurePage> createForVersion)
    {
        if (_page is not null)
        {
            _page.Write(createForVersion(EngineVersion.Compute(parsed.GetCatalog())).Write);
            Terminal.WriteError($"charts: {_page.Name}");
        }
    }

    private void Print(ParseResult parsed, Func<string> serialise, Action<Terminal> printTables)
    {
        if (parsed.GetValue(_json) || parsed.GetValue(_output) == "json")
        {
            Console.Out.WriteLine(serialise());
        }
        else
        {
            printTables(new Terminal(parsed.GetValue(_noColor)));
        }
    }

    private PriceShock? ParseShock(ParseResult parsed, IReadOnlyList<BookAsset> assets)
    {
        try
        {
            return parsed.GetValue(_shocks) is { Length: > 0 } moves ? PriceShock.Parse(assets, moves) : null;
        }
        catch (FormatException e)
        {
            throw new CommandException(ExitCode.Usage, $"--shock: {e.Message}");
        }
    }
}
