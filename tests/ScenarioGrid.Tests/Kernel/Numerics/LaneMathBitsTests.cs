using System.Diagnostics;

namespace ScenarioGrid.Tests.Kernel.Numerics;

/// <summary>
/// Runs ScenarioGrid.Bits, a program that prints a hash of many numerical results, in child processes with different
/// instruction sets disabled.
/// </summary>
public class LaneMathBitsTests
{
    private static readonly TimeSpan ProcessTimeout = TimeSpan.FromSeconds(60);

    [Fact]
    [Trait("Length", "Long")]
    public async Task Results_are_bit_for_bit_identical_on_every_instruction_set()
    {
        var baseline = await RunAsync(disabled: null);
        Assert.Equal(64, baseline.Hash.Length);
        Assert.Equal(baseline.Hash, (await RunAsync("DOTNET_EnableAVX512")).Hash);
        Assert.Equal(baseline.Hash, (await RunAsync("DOTNET_EnableAVX2")).Hash);
        Assert.Equal(baseline.Hash, (await RunAsync(disabled: null, vectorBits: "256")).Hash);
        Assert.Equal(baseline.Hash, (await RunAsync(disabled: null, vectorBits: "128")).Hash);
        var software = await RunAsync("DOTNET_EnableHWIntrinsic");
        Assert.Equal((baseline.Hash, "False"), software);
    }

    private static async Task<(string Hash, string Accelerated)> RunAsync(string? disabled, string vectorBits = "512")
    {
        var program = Path.Combine(AppContext.BaseDirectory, "ScenarioGrid.Bits.dll");
        var start = new ProcessStartInfo("dotnet", ["exec", program]) { RedirectStandardOutput = true };
        foreach (var name in new[] { "DOTNET_EnableAVX512", "DOTNET_EnableAVX2", "DOTNET_EnableHWIntrinsic" })
        {
            start.Environment.Remove(name);
        }

        start.Environment["DOTNET_MaxVectorTBitWidth"] = vectorBits;
        if (disabled is not null)
        {
            start.Environment[disabled] = "0";
        }

        using var child = Process.Start(start)!;
        using var limit = new CancellationTokenSource(ProcessTimeout);
        try
        {
            var lines = (await child.StandardOutput.ReadToEndAsync(limit.Token)).Split('\n');
            await child.WaitForExitAsync(limit.Token);
            Assert.Equal(0, child.ExitCode);
            return (lines[0].Trim(), lines[1].Trim());
        }
        finally
        {
            if (!child.HasExited)
            {
                child.Kill(entireProcessTree: true);
            }
        }
    }
}
