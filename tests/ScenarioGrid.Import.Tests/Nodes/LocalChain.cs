using System.Diagnostics;
using System.Text.Json.Nodes;
using ScenarioGrid.Import.Chains;

namespace ScenarioGrid.Import.Tests.Nodes;

/// <summary>An anvil node with real contracts, which a script in tests/contracts starts and sets up.</summary>
/// <remarks>The script prints one line of JSON with at least <c>url</c>, and stops the node when its standard input is
/// closed.</remarks>
/// <param name="script">The script's path below tests/contracts.</param>
public abstract class LocalChain(string script) : IAsyncLifetime
{
    private const string SkipReason = "This test needs the contracts. Run tests/contracts/install.sh.";

    private Process? _process;
    private JsonNode? _description;

    /// <summary>The line that the script printed. Reading it skips the test if the contracts are not installed.
    /// </summary>
    public JsonNode Description
    {
        get
        {
            Skip.If(_description is null, SkipReason);
            return _description!;
        }
    }

    /// <summary>Returns options that read from the node, directly or through a proxy.</summary>
    public ChainOptions CreateOptions(HttpMessageHandler? proxy = null) =>
        FakeNode.CreateOptions(proxy, (string)Description["url"]!);

    public async Task InitializeAsync()
    {
        var folder = Path.Combine(FindRepository(), "tests", "contracts");
        if (!Directory.Exists(Path.Combine(folder, "node_modules")))
        {
            return;
        }

        _process = Process.Start(new ProcessStartInfo("node", [script])
        {
            WorkingDirectory = folder,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        var errors = _process.StandardError.ReadToEndAsync();
        var line = await _process.StandardOutput.ReadLineAsync();
        _description = JsonNode.Parse(line ?? throw new InvalidOperationException($"{script} failed: {await errors}"));
    }

    public async Task DisposeAsync()
    {
        if (_process is not null)
        {
            _process.Kill(entireProcessTree: true);
            await _process.WaitForExitAsync();
            _process.Dispose();
        }
    }

    private static string FindRepository()
    {
        var folder = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(folder.FullName, "ScenarioGrid.sln")))
        {
            folder = folder.Parent ?? throw new DirectoryNotFoundException("ScenarioGrid.sln is not above the tests");
        }

        return folder.FullName;
    }
}
