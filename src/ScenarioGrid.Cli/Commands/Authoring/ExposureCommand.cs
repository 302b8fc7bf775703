using System.CommandLine;
using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Html;
using ScenarioGrid.Reporting.Memo;
using ScenarioGrid.Storage;

namespace ScenarioGrid.Cli.Commands.Authoring;

/// <summary>The <c>exposure</c> command: prints the static risk figures of a lender's positions.</summary>
internal sealed class ExposureCommand
{
    private const int MaxListedAccounts = 10_000;

    private readonly PositionInput _input = new();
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

    public static Command Create() => new ExposureCommand().CreateCommand();

    private Command CreateCommand()
    {
        var command = new Command("exposure",
            "Show the exact figures of a book, or of a change to it.\n\n"
            + "Shows totals, concentration, the largest accounts, health factors, and the debt that becomes "
            + "liquidatable after price moves, depegs and threshold cuts. All --shock moves apply together, and an "
            + "asset's own move takes precedence over that of its factor.\n\n"
            + "With --change, it compares cap usage, open credit, liquidatable debt and rates before and after.\n\n"
            + "Example: scenariogrid exposure positions.csv --assets assets.csv --shock ETH=-30%\n\n"
            + "Example: scenariogrid exposure --assets assets.csv --modes modes.csv --change rsETH.supplyCap=530000");
        _input.AddTo(command);
        CommonOptions.AddTo(command, _shocks, _top, _html, _json, _output, _noColor);
        command.SetAction(Run);
        return command;
    }

    private int Run(ParseResult parsed)
    {
        var top = parsed.GetValue(_top);
        CommonOptions.Require(top is >= 1 and <= MaxListedAccounts, $"--top must be between 1 and {MaxListedAccounts}");
        CommonOptions.Require(parsed.GetValue(_html) is not ("" or "-"), "--html needs the name of a file");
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
            Print(parsed, () => ExposureJson.Serialise(proposal, warnings), to => ExposurePrinter.Print(change, to));
        }
        else if (describesAccounts)
        {
            var exposure = new BookExposure(book, ParseShock(parsed, book), top);
            WritePage(parsed, version => new(exposure, warnings) { Name = name, EngineVersion = version });
            Print(parsed, () => ExposureJson.Serialise(exposure, warnings), to => ExposurePrinter.Print(exposure, to));
        }
        else
        {
            WritePage(parsed, version => new(book, warnings) { Name = name, EngineVersion = version });
            Print(parsed, () => ExposureJson.Serialise(book, warnings), to => ExposurePrinter.Print(book, to));
        }

        return ExitCode.Ok;
    }

    private void WritePage(ParseResult parsed, Func<string, ExposurePage> createForVersion)
    {
        if (parsed.GetValue(_html) is { } path)
        {
            AtomicFile.Write(path, createForVersion(EngineVersion.Compute(parsed.GetCatalog())).Write);
            Terminal.WriteError($"charts: {path}");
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

    private PriceShock? ParseShock(ParseResult parsed, PositionBook book)
    {
        try
        {
            return parsed.GetValue(_shocks) is { Length: > 0 } moves ? PriceShock.Parse(book.Assets, moves) : null;
        }
        catch (FormatException e)
        {
            throw new CommandException(ExitCode.Usage, $"--shock: {e.Message}");
        }
    }
}
