using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Engine.Inputs.MarketData;

namespace ScenarioGrid.Cli.Commands.Importing;

/// <summary>An optional number with a range, such as a price.</summary>
internal sealed class AmountOption(string name, string unit, string description, double min, double max)
{
    public Option<string> Option { get; } = new(name) { Description = description, HelpName = unit };

    /// <summary>Creates an option for the dollar price of a token, with the range of a market's price.</summary>
    public static AmountOption CreatePrice(string name, string description) => new(name, "usd", description, 1e-9, 1e9);

    /// <summary>Creates the option for the dollar value at stake.</summary>
    public static AmountOption CreateValue(string description) => new("--value", "usd", description, 1, 1e12);

    /// <summary>Returns the number, or null if it is not given.</summary>
    public double? Read(ParseResult parsed)
    {
        if (parsed.GetValue(Option) is not { } text)
        {
            return null;
        }

        var value = Amount.Parse(text);
        CommonOptions.Require(value >= min && value <= max,
            $"{name} must be a number from {min:0.#########} to {max:0} without a unit, such as 2.5, 25e6 or 25M");
        return value;
    }
}
