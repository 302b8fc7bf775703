using System.CommandLine;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Starters.Lending;

namespace ScenarioGrid.Cli.Commands.Inputs;

/// <summary>The options that replace the default limits of a lender's starter.</summary>
internal sealed class PolicyOptions
{
    public Option<string[]> Accept { get; } = new("--accept")
    {
        Description = "Largest loss in USD that you accept if a collateral fails, such as weETH=2B; repeatable "
            + "[default: 1 % of the debt]",
        HelpName = "asset=amount",
    };

    public Option<string> MaxBadDebt { get; } = new("--max-bad-debt")
    {
        Description = "Limit on the VaR 95 of a lender's bad debt in USD, such as 3M [default: 1 % of the debt]",
        HelpName = "amount",
    };

    /// <summary>Returns the policy for some books, which have the proposed terms.</summary>
    public LendingPolicy Read(ParseResult parsed, params IReadOnlyList<PositionBook> books) => new()
    {
        Accepted = Parse(Accept, () => LendingPolicy.ParseAccepted(parsed.GetValue(Accept) ?? [], books)),
        MaxBadDebt = parsed.GetValue(MaxBadDebt) is { } text
            ? Parse(MaxBadDebt, () => LendingPolicy.ParseDollars(text))
            : null,
    };

    private static T Parse<T>(Option option, Func<T> parse)
    {
        try
        {
            return parse();
        }
        catch (FormatException exception)
        {
            throw new CommandException(ExitCode.Usage, $"{option.Name}: {exception.Message}");
        }
    }
}
