using System.CommandLine;
using System.CommandLine.Parsing;
using ScenarioGrid.Cli.Connection;

namespace ScenarioGrid.Cli.Commands.Importing;

/// <summary>The <c>import</c> command, which has one subcommand for each kind of contract.</summary>
internal static class ImportCommand
{
    public const string UrlArgumentError = "import takes no URL as an argument, because other processes can read "
        + $"arguments; set {RpcSecret.RpcUrlVariable} or {RpcSecret.RpcUrlFileVariable}";

    private const string Name = "import";

    public static Command Create() =>
        new(Name, "Read a protocol from its chain and write a starter campaign.\n\n"
            + $"Set {RpcSecret.RpcUrlVariable} to the URL of a JSON-RPC node, or {RpcSecret.RpcUrlFileVariable} to the "
            + "path of a file that contains it.")
        {
            LenderImports.CreateAave(),
            LenderImports.CreateMorpho(),
            ContractImports.CreateUniswapV2(),
            ContractImports.CreateUniswapV3(),
            ContractImports.CreateSafe(),
            ContractImports.CreateGovernor(),
            ContractImports.CreateChainlink(),
        };

    /// <summary>Returns true if an import has a URL among its arguments, which no error message may repeat.</summary>
    public static bool HasUrlArgument(ParseResult parsed, string[] args) =>
        parsed.RootCommandResult.Children.Any(child => child is CommandResult { Command.Name: Name })
        && args.Any(argument => argument.Contains("://", StringComparison.Ordinal));
}
