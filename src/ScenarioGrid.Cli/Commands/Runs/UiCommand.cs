using System.CommandLine;
using Microsoft.AspNetCore.Connections;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Web.Endpoints;
using ScenarioGrid.Web.Hosting;

namespace ScenarioGrid.Cli.Commands.Runs;

/// <summary>The <c>ui</c> command: serves web pages for browsing and starting runs.</summary>
internal static class UiCommand
{
    private const int DefaultPort = 5090;

    public static Command Create()
    {
        var runs = CommonOptions.Runs();
        var port = new Option<int>("--port")
        {
            Description = "Local port, or 0 for any free port",
            HelpName = "n",
            DefaultValueFactory = _ => DefaultPort,
        };
        var cluster = ClusterOption.Create("Show the campaigns on this cluster instead of local runs");
        var data = new Option<string?>("--data")
        {
            Description = "Folder from which campaigns in the editor may read input files", HelpName = "folder",
        };
        var command = new Command("ui", "Explore, edit and start runs in a browser.\n\n"
            + "Prints a URL that logs in one browser on this machine, and runs until Ctrl-C.\n\n"
            + "Example: scenariogrid ui")
        {
            runs, port, cluster, data,
        };
        command.SetAction(async (parsed, stop) =>
        {
            var portNumber = parsed.GetValue(port);
            CommonOptions.Require(portNumber is >= 0 and <= ushort.MaxValue, "--port must be between 0 and 65535");
            var dataFolder = parsed.GetValue(data);
            CommonOptions.Require(
                dataFolder is null || Directory.Exists(dataFolder), $"there is no folder {dataFolder}");
            if (parsed.GetValue(cluster) is { } address)
            {
                await using var link = await ClusterConnection.OpenAsync(
                    ClusterOption.GetRequired(address), new Terminal(noColor: true), stop);
                var campaigns = new ClusterRuns(
                    link.Service, parsed.GetDocumentedCatalog(), link.Address, TimeProvider.System);
                return await ServeAsync(campaigns, portNumber, dataFolder, stop);
            }

            await using var folder = OpenFolder(parsed.GetValue(runs)!, parsed.GetDocumentedCatalog());
            return await ServeAsync(folder, portNumber, dataFolder, stop);
        });
        return command;
    }

    /// <summary>Returns the runs of a folder as a source for the pages. New runs use all cores.</summary>
    public static FolderRuns OpenFolder(string root, ComponentCatalog catalog) => new(
        root, catalog,
        (folder, stop) => RunCommand.ComputeAsync(folder, Environment.ProcessorCount, _ => { }, stop));

    private static async Task<int> ServeAsync(
        IRunSource source, int portNumber, string? dataFolder, CancellationToken stop)
    {
        using var cache = new RunCache(source, TimeProvider.System);
        var terminal = new Terminal(noColor: true);
        var address = "";
        string GetUrl(string secret) => $"{address}/?{PageAccess.Parameter}={secret}";
        var access = new PageAccess(
            nextSecret => terminal.WriteMessage($"A browser logged in. For another one: {GetUrl(nextSecret)}"));
        await using var app = PageServer.Build(cache, portNumber, access, dataFolder);
        try
        {
            await app.StartAsync(stop);
        }
        catch (IOException e) when (e.InnerException is AddressInUseException)
        {
            throw new CommandException(ExitCode.Usage, FormattableString.Invariant(
                $"port {portNumber} is in use; choose another with --port, or use --port 0 for any free port"));
        }

        address = HttpApi.GetUrl(app)!;
        Terminal.WriteLine(GetUrl(access.Secret));
        terminal.WriteMessage("This URL works once. Ctrl-C stops the server.");
        await Task.Delay(Timeout.Infinite, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await app.StopAsync(CancellationToken.None);
        return ExitCode.Ok;
    }
}
