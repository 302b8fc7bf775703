using System.CommandLine;
using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Cli.Commands.Inputs;

/// <summary>The arguments that name the files of a book, describe their layout and state changes to it.</summary>
internal sealed class PositionInput
{
    private readonly Option<string> _positionsOption = new("--positions")
    {
        Description = "File of positions (CSV or Parquet), for which to write the campaign",
        HelpName = "file",
    };

    private readonly Argument<string?> _positions = new("file")
    {
        Description = "Campaign (YAML), or positions (CSV or Parquet) with one row per account and asset; omit it to "
            + "use the totals in the file of assets",
        HelpName = "file",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private readonly Option<string> _assets = new("--assets")
    {
        Description = "File of assets, with the columns asset, price, threshold, bonus and follows; for perpetuals, a "
            + "file with market, tierStart, initialMargin, maintenanceMargin and follows",
        HelpName = "file",
    };

    private readonly Option<string> _modes = new("--modes")
    {
        Description = "File of modes: e-modes, isolation ceilings or the markets of a vault",
        HelpName = "file",
    };

    private readonly Option<string[]> _changes = new("--change")
    {
        Description = "Proposed change, such as wstETH.supplyCap=450000 (tokens), WETH.rateKink=94%, CRV.frozen=true "
            + "or modes.eth.ltv=90%; repeatable, and all terms of a new asset or mode create it",
        HelpName = "name=value",
    };

    private readonly Option<string[]> _columns = new("--column")
    {
        Description = "Header of a column of the positions or quotes, such as account=wallet_address; repeatable",
        HelpName = "name=header",
    };

    private readonly Option<string[]> _assetColumns = new("--asset-column")
    {
        Description = "Header of a column of the assets, such as price=usd; repeatable",
        HelpName = "name=header",
    };

    private readonly Option<string[]> _ignored = new("--ignore-column")
    {
        Description = "Column of either file that is not to be read; repeatable",
        HelpName = "header",
    };

    private readonly Option<string> _units = new Option<string>("--units")
    {
        Description = "Units of the positions: whole tokens however large, or base units with the assets' decimals",
    }.AcceptOnlyFromAmong("tokens", "base");

    private readonly Option<bool> _acceptUnderwater = new("--accept-underwater")
    {
        Description = "Accept a book in which much of the debt is liquidatable at the start",
    };

    /// <summary>The options that name or describe the files of a book.</summary>
    public IEnumerable<Option> FileOptions => Options.Except([_changes]);

    private Option[] Options =>
        [_assets, _modes, _changes, _columns, _assetColumns, _ignored, _units, _acceptUnderwater];

    /// <summary>Adds the arguments to a command.</summary>
    public void AddTo(Command command)
    {
        command.Arguments.Add(_positions);
        CommonOptions.AddTo(command, Options);
    }

    /// <summary>Adds the arguments to a command for which a book is optional, and is named by an option.</summary>
    public void AddAsOptionsTo(Command command) => CommonOptions.AddTo(command, [_positionsOption, .. Options]);

    /// <summary>Returns true if the options name a book.</summary>
    /// <exception cref="CommandException">An option is given without both files.</exception>
    public bool IsGiven(ParseResult parsed)
    {
        Option[] options = [_positionsOption, .. Options];
        var given = Array.Find(options, option => parsed.GetResult(option) is { Implicit: false });
        var hasFiles = parsed.GetValue(_positionsOption) is not null && parsed.GetValue(_assets) is not null;
        CommonOptions.Require(given is null || hasFiles, "a book needs both --positions FILE and --assets FILE");
        return hasFiles;
    }

    /// <summary>Returns the path of the file of positions, or null if there is none.</summary>
    public string? GetPath(ParseResult parsed) => parsed.GetValue(_positionsOption) ?? parsed.GetValue(_positions);

    /// <summary>Returns the path of the file of assets.</summary>
    public string GetAssetsPath(ParseResult parsed) => parsed.GetValue(_assets)
        ?? throw new CommandException(ExitCode.Usage, "give a campaign file (.yaml), or --assets FILE for a book");

    /// <summary>Returns the changes as written.</summary>
    public string[] GetChanges(ParseResult parsed) => parsed.GetValue(_changes) ?? [];

    /// <summary>Returns the options for reading the files.</summary>
    public PositionFileOptions GetOptions(ParseResult parsed) => new()
    {
        Columns = ParseHeaders(parsed, _columns),
        AssetColumns = ParseHeaders(parsed, _assetColumns),
        IgnoreColumns = parsed.GetValue(_ignored) ?? [],
        Units = parsed.GetValue(_units) is { } units ? Enum.Parse<AmountUnits>(units, ignoreCase: true) : default,
        AcceptUnderwater = parsed.GetValue(_acceptUnderwater),
        ModesPath = parsed.GetValue(_modes),
        IsFromCommandLine = true,
    };

    /// <summary>Reads the book.</summary>
    /// <param name="parsed">The command line.</param>
    /// <param name="problems">Receives the warnings, which are also printed.</param>
    /// <exception cref="CommandException">An option or a file is invalid.</exception>
    public PositionBook Read(ParseResult parsed, DiagnosticBag problems)
    {
        var options = GetOptions(parsed);
        var assets = GetAssetsPath(parsed);
        string?[] paths = [GetPath(parsed), assets, options.ModesPath];
        CommonOptions.Require(!paths.Contains(""), "the name of a file is empty");
        var book = PositionFiles.Read(GetPath(parsed), assets, options, problems);
        Terminal.WriteWarnings(problems.Warnings);
        return book ?? throw new CommandException(problems);
    }

    /// <summary>Returns the book before and after the changes, or null if there are none.</summary>
    /// <exception cref="CommandException">A change is invalid.</exception>
    public BookComparison? ReadProposal(ParseResult parsed, PositionBook book)
    {
        try
        {
            return parsed.GetValue(_changes) is { Length: > 0 } changes ? ChangeParser.Parse(book, changes) : null;
        }
        catch (FormatException e)
        {
            throw new CommandException(ExitCode.Usage, $"{_changes.Name} {e.Message}");
        }
    }

    private static Dictionary<string, string> ParseHeaders(ParseResult parsed, Option<string[]> option)
    {
        var headers = new Dictionary<string, string>();
        foreach (var text in parsed.GetValue(option) ?? [])
        {
            var parts = text.Split('=', 2);
            CommonOptions.Require(
                parts is [{ Length: > 0 }, { Length: > 0 }], $"{option.Name} is '{text}'; write NAME=HEADER");
            CommonOptions.Require(headers.TryAdd(parts[0], parts[1]), $"{option.Name} names '{parts[0]}' twice");
        }

        return headers;
    }
}
