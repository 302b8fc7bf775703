namespace ScenarioGrid.Cli.Tests.Commands;

/// <summary>A small book with totals, caps, rates and a mode. Nobody holds NEW or IDLE.</summary>
internal static class ReserveBook
{
    private const string Assets =
        "asset,price,ltv,threshold,bonus,follows,supplied,borrowed,supplyCap,borrowCap,depthAt2Percent,"
        + "rateBase,rateKink,rateSlope,rateSlopeHigh,reserveFactor\n" + """
        WETH,2000,0.75,0.8,0.05,ETH,10000,800,20000,1000,,0,0.8,0.04,0.8,0.1
        rsETH,2000,0.6,0.7,0.07,ETH,1000,0,1100,,300000,,,,,
        GHO,1,0.8,0.85,0.04,USD,100000,0,200000,,,,,,,
        USDC,1,0,0,0,USD,50000000,5050000,,6000000,,,,,,
        NEW,10,0.7,0.75,0.08,NEW,0,0,0,,20000,,,,,
        IDLE,10,0,0,0.08,IDLE,0,0,1000000,,20000,,,,,
        """;

    private const string Positions = """
        account,asset,supplied,borrowed,mode
        long,WETH,6000,0,
        long,USDC,0,5000000,
        loop,rsETH,1000,0,eth
        loop,WETH,0,800,eth
        stable,GHO,100000,0,
        stable,USDC,0,50000,
        """;

    private const string Modes = "mode,collateral,borrowable,ltv,threshold,bonus\neth,rsETH,WETH,0.9,0.93,0.01\n";

    /// <summary>Writes assets.csv, positions.csv and modes.csv.</summary>
    public static void Write(TempFolder folder)
    {
        File.WriteAllText(folder["assets.csv"], Assets);
        File.WriteAllText(folder["positions.csv"], Positions);
        File.WriteAllText(folder["modes.csv"], Modes);
    }
}
