using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Remote;
using ScenarioGrid.Client.Security;
using ScenarioGrid.Import.Rpc;

namespace ScenarioGrid.Cli.Connection;

/// <summary>The URL of a JSON-RPC node. It can contain a key, so it is never an argument.</summary>
internal static class RpcSecret
{
    /// <summary>The variable that contains the URL of a JSON-RPC node.</summary>
    public const string RpcUrlVariable = "SCENARIOGRID_RPC_URL";

    /// <summary>The variable that names a file with that URL.</summary>
    public const string RpcUrlFileVariable = RpcUrlVariable + "_FILE";

    /// <summary>Returns the endpoint of the node from which to import.</summary>
    /// <exception cref="CommandException">Neither or both variables are set.</exception>
    /// <exception cref="ImportException">The text is not a URL.</exception>
    public static RpcEndpoint ReadRpcEndpoint()
    {
        var url = Environment.GetEnvironmentVariable(RpcUrlVariable);
        var path = Environment.GetEnvironmentVariable(RpcUrlFileVariable);
        if (string.IsNullOrEmpty(url) == string.IsNullOrEmpty(path))
        {
            throw new CommandException(ExitCode.Usage, $"set either {RpcUrlVariable} to the URL of a JSON-RPC node, "
                + $"or {RpcUrlFileVariable} to the path of a file that contains the URL");
        }

        return ClusterSecrets.GetSecretPath(RpcUrlFileVariable) is { } file
            ? RpcEndpoint.Parse(SecretFile.Read(file)!, file)
            : RpcEndpoint.Parse(url!, RpcUrlVariable);
    }
}
