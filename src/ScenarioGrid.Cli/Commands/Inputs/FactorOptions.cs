using System.CommandLine;
using System.Text.RegularExpressions;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Starters.Lending;

namespace ScenarioGrid.Cli.Commands.Inputs;

/// <summary>The options that give the depth and the oracle of a book's price factors.</summary>
internal sealed partial class FactorOptions
{
    public Option<string[]> Depth { get; } = new("--depth")
    {
        Description = "Depth of a price factor at 2 % in USD, or a file of quotes, such as CRV=500k, CRV=quotes.csv or "
            + "ETH=quotes.csv:WETH/USDC; repeatable",
        HelpName = "factor=depth",
    };

    public Option<string[]> Oracle { get; } = new("--oracle")
    {
        Description = "Oracle of a price factor or an asset: market, fixed, exchange-rate or floor:PRICE, such as "
            + "USDE=fixed. It overrides the column 'oracle'; repeatable",
        HelpName = "factor=type",
    };

    /// <summary>Returns the depths by factor, with the paths of files as they were typed.</summary>
    public Dictionary<string, StarterDepth> ReadDepths(ParseResult parsed, IReadOnlyList<string> factors) =>
        Read(parsed, Depth, factors, ParseDepth);

    /// <summary>Returns the oracles by factor.</summary>
    public Dictionary<string, AssetOracle> ReadOracles(ParseResult parsed, IReadOnlyList<string> factors) =>
        Read(parsed, Oracle, factors, ParseOracle);

    private static Dictionary<string, T> Read<T>(
        ParseResult parsed, Option<string[]> option, IReadOnlyList<string> factors, Func<string, T> parse)
    {
        var values = new Dictionary<string, T>();
        foreach (var text in parsed.GetValue(option) ?? [])
        {
            var parts = text.Split('=', 2, StringSplitOptions.TrimEntries);
            CommonOptions.Require(
                parts.Length == 2, $"{option.Name}: {Diagnostic.Quote(text)} must have the form {option.HelpName}");
            var factor = FindFactor(parts[0], factors, option);
            CommonOptions.Require(
                values.TryAdd(factor, parse(parts[1])), $"{option.Name}: {factor} is given twice; remove one value");
        }

        return values;
    }

    private static string FindFactor(string name, IReadOnlyList<string> factors, Option option)
    {
        return factors.FirstOrDefault(factor => factor.Equals(name, StringComparison.OrdinalIgnoreCase))
            ?? throw new CommandException(ExitCode.Usage, $"{option.Name}: {Diagnostic.Quote(name)} is not a moving "
                + $"price factor of the book ({string.Join(", ", factors)}); use a name from the column 'follows'");
    }

    private static double? ParseDollars(string text) =>
        Amount.Parse(text.EndsWith("USD", StringComparison.Ordinal) ? text[..^3].TrimEnd() : text);

    private static StarterDepth ParseDepth(string text)
    {
        if (ParseDollars(text) is { } dollars)
        {
            CommonOptions.Require(dollars is >= 100 and <= 100e9, $"--depth: {text} must be from 100 to 100B USD");
            return new StarterDepth { At2Percent = dollars };
        }

        var depth = FileWithPair().Match(text) is { Success: true, Groups: var parts }
            ? new StarterDepth { File = parts["file"].Value, Pair = (parts["sell"].Value, parts["buy"].Value) }
            : new StarterDepth { File = text };
        CommonOptions.Require(
            File.Exists(depth.File), $"--depth: '{depth.File}' is neither an amount, such as 500k, nor a file");
        var sold = new FileColumn("sold") { IsOptional = true };
        var soldUsd = new FileColumn("soldUsd") { IsOptional = true };
        var bought = new FileColumn("bought") { IsOptional = true };

        // Errors in the file are reported when the campaign is validated.
        using var file = ColumnFile.Open(depth.File!, depth.File!, [sold, soldUsd, bought], new DiagnosticBag());
        var needsPrice = file is not null && file.Has(sold) && !file.Has(soldUsd) && !file.Has(bought);
        return depth with { NeedsPrice = needsPrice };
    }

    internal static AssetOracle ParseOracle(string text) => OracleText.Parse(text)
        ?? throw new CommandException(
            ExitCode.Usage, $"--oracle: {Diagnostic.Quote(text)} must be {OracleText.Choices}");

    [GeneratedRegex(@"^(?<file>.{2,}):(?<sell>[^:/\\]+)/(?<buy>[^:/\\]+)$")]
    private static partial Regex FileWithPair();
}
