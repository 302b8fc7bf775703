using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Positions;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Cli.Commands.Inputs;

/// <summary>The arguments that name a file of positions and its file of assets, and describe their layout.</summary>
internal sealed class PositionInput
{
    private readonly Option<string> _positionsOption = new("--positions")
    {
        Description = "File of a lender's positions (CSV or Parquet), for which to write the campaign",
        HelpName = "file",
    };

    private readonly Argument<string> _positions = new("positions")
    {
        Description = "File of positions (CSV or Parquet), with one row per account and asset",
        HelpName = "positions",
    };

    private readonly Option<string> _assets = new("--assets")
    {
        Description = "File of assets, with the columns asset, price, threshold, bonus and follows",
        HelpName = "file",
        Required = true,
    };

    private readonly Option<string[]> _columns = new("--column")
    {
        Description = "Header of a column of the positions, such as account=wallet_address; repeatable",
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

    /// <summary>Adds the arguments to a command.</summary>
    public void AddTo(Command command)
    {
        command.Arguments.Add(_positions);
        CommonOptions.AddTo(command, _assets, _columns, _assetColumns, _ignored, _units, _acceptUnderwater);
    }

    /// <summary>Adds the arguments to a command for which a book is optional, and is named by an option.</summary>
    public void AddAsOptionsTo(Command command)
    {
        _assets.Required = false;
        CommonOptions.AddTo(
            command, _positionsOption, _assets, _columns, _assetColumns, _ignored, _units, _acceptUnderwater);
    }

    /// <summary>Returns true if the options name a book.</summary>
    /// <exception cref="CommandException">An option is given without both files.</exception>
    public bool IsGiven(ParseResult parsed)
    {
        Option[] options = [_positionsOption, _assets, _columns, _assetColumns, _ignored, _units, _acceptUnderwater];
        var given = Array.Find(options, option => parsed.GetResult(option) is { Implicit: false });
        var hasFiles = parsed.GetValue(_positionsOption) is not null && parsed.GetValue(_assets) is not null;
        CommonOptions.Require(given is null || hasFiles, "a book needs both --positions FILE and --assets FILE");
        return hasFiles;
    }

    /// <summary>Returns the path of the file of positions.</summary>
    public string GetPath(ParseResult parsed) =>
        parsed.GetValue(_positionsOption) ?? parsed.GetRequiredValue(_positions);

    /// <summary>Returns the path of the file of assets.</summary>
    public string GetAssetsPath(ParseResult parsed) => parsed.GetRequiredValue(_assets);

    /// <summary>Returns the options for reading the files.</summary>
    public PositionFileOptions GetOptions(ParseResult parsed) => new()
    {
        Columns = ParseHeaders(parsed, _columns),
        AssetColumns = ParseHeaders(parsed, _assetColumns),
        IgnoreColumns = parsed.GetValue(_ignored) ?? [],
        Units = parsed.GetValue(_units) is { } units ? Enum.Parse<AmountUnits>(units, ignoreCase: true) : default,
        AcceptUnderwater = parsed.GetValue(_acceptUnderwater),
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
        CommonOptions.Require(GetPath(parsed).Length > 0 && assets.Length > 0, "the name of a file is empty");
        var book = PositionFiles.Read(GetPath(parsed), assets, options, problems);
        Terminal.WriteWarnings(problems.Warnings);
        return book ?? throw new CommandException(problems);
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
