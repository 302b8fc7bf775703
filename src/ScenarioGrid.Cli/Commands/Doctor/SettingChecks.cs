using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Remote;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Plugins;
using ScenarioGrid.Hosting.Settings;
using ScenarioGrid.Import.Rpc;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Cli.Commands.Doctor;

/// <summary>The checks of plug-ins, environment variables and the configured cluster.</summary>
internal static class SettingChecks
{
    private const string Prefix = "SCENARIOGRID_";

    private static readonly TimeSpan ClusterTimeout = TimeSpan.FromSeconds(5);

    /// <summary>The environment variables that the commands and the silo read.</summary>
    public static IReadOnlyList<string> KnownVariables { get; } =
    [
        RunPipeline.MapVariable,
        CommonOptions.RunsVariable, ClusterOption.Variable, ClusterSecrets.TokenVariable,
        ClusterSecrets.TokenFileVariable, RpcSecret.RpcUrlVariable, RpcSecret.RpcUrlFileVariable,
        .. Setting.All.Select(setting => setting.Environment).Where(HasPrefix),
    ];

    public static Diagnosis CheckPlugins(IReadOnlyList<string> paths)
    {
        if (paths.Count == 0)
        {
            return Diagnosis.Skip("none is configured");
        }

        try
        {
            var plugins = Plugin.FindAll(PluginOption.LoadCatalog(paths).Value);
            return Diagnosis.Pass($"loaded {string.Join(", ", plugins.Select(plugin => plugin.Id))}");
        }
        catch (PluginException e)
        {
            return Diagnosis.Fail(
                e.Message, $"Rebuild the plug-in, or correct --plugin or {PluginLoader.EnvironmentVariable}.");
        }
    }

    /// <summary>Returns one result for each unknown or invalid variable, or a single pass.</summary>
    public static IEnumerable<Diagnosis> CheckVariables()
    {
        var names = Environment.GetEnvironmentVariables().Keys.Cast<string>()
            .Where(name => HasPrefix(name) && Environment.GetEnvironmentVariable(name) is { Length: > 0 })
            .Select(name => OperatingSystem.IsWindows() ? name.ToUpperInvariant() : name)
            .ToList();
        names.Sort(StringComparer.Ordinal);
        var pass = Diagnosis.Pass(names.Count == 0 ? "none is set" : $"set: {string.Join(", ", names)}");
        var problems = names.Select(CheckVariable).OfType<Diagnosis>().Distinct().ToList();

        // The silo's own validation could repeat a failure, or quote a secret that was given in place of a path.
        if (problems.TrueForAll(problem => problem.Status != DiagnosisStatus.Failed)
            && SettingValidation.FindError() is { } error)
        {
            problems.Add(Diagnosis.Fail($"a silo would not start: {error}", "Correct or remove the setting."));
        }

        return problems.DefaultIfEmpty(pass);
    }

    public static async Task<Diagnosis> CheckClusterAsync(string? option, Terminal terminal, CancellationToken stop)
    {
        try
        {
            if (ClusterOption.Find(option) is not { } address)
            {
                return Diagnosis.Skip("none is configured or running here");
            }

            await using var link = await ClusterConnection.OpenAsync(address, terminal, stop, ClusterTimeout);
            var status = await link.Service.GetClusterStatusAsync(link.Caller);
            var working = status.Silos.Count(silo => silo.State == "working");
            var detail = $"{link.Address} has {Prose.Count(working, "working silo")}";
            return working > 0
                ? Diagnosis.Pass(detail)
                : Diagnosis.Fail(detail, "Start a silo, or find the cause with: scenariogrid cluster status");
        }
        catch (ClusterConnectionException e) when (e.Failure == ConnectionFailure.InvalidAddress)
        {
            // The message of the exception repeats the address, which may contain a secret.
            return Diagnosis.Fail("the address is invalid", $"Set --cluster or {ClusterOption.Variable} to "
                + "http(s)://host:port or redis://host:port, without a password or a query.");
        }
        catch (Exception e) when (e is ClusterConnectionException or GridException or CommandException)
        {
            return Diagnosis.Fail(e.Message, $"Check that the cluster is running, and check {ClusterOption.Variable} "
                + $"and {ClusterSecrets.TokenFileVariable}. Use --cluster none to skip this check.");
        }
    }

    private static bool HasPrefix(string name) =>
        name.Replace("_", "", StringComparison.Ordinal).StartsWith(Prefix[..^1], StringComparison.OrdinalIgnoreCase);

    private static Diagnosis? CheckVariable(string name)
    {
        if (!KnownVariables.Contains(name))
        {
            // The common prefix would make all names look similar.
            var suffixes = KnownVariables.Select(known => known[Prefix.Length..]);
            var nearest = Suggestion.FindNearest(name[Math.Min(name.Length, Prefix.Length)..], suffixes);
            return Diagnosis.Warn(
                $"{name} has no effect", nearest is null ? "Remove it." : $"Rename it to {Prefix}{nearest}.");
        }

        try
        {
            ReadValue(name);
            return null;
        }
        catch (Exception e) when (e is CommandException or ImportException or ClusterConnectionException)
        {
            return Diagnosis.Fail(e.Message, "Correct or remove the variable.");
        }
    }

    /// <summary>Reads a variable as the commands do, and throws if its value is invalid.</summary>
    private static void ReadValue(string name)
    {
        var value = Environment.GetEnvironmentVariable(name);
        if (name is RpcSecret.RpcUrlVariable or RpcSecret.RpcUrlFileVariable)
        {
            _ = RpcSecret.ReadRpcEndpoint();
        }
        else if (name == Setting.TokensFile.Environment)
        {
            CommonOptions.Require(File.Exists(value), $"{name} must be the path of an existing file");
        }
        else if (name.EndsWith("_FILE", StringComparison.Ordinal))
        {
            _ = ClusterSecrets.GetSecretPath(name);
        }
    }
}
