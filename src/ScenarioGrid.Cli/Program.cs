using ScenarioGrid.Cli;
using ScenarioGrid.Cli.DevCluster;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Hosting;

if (GarnetProgram.Matches(args))
{
    return GarnetProgram.Run(args);
}

WideVectors.RestartIfUnused();
var profile = StartupProfile.Start(args);
using var encoding = new ConsoleEncoding();
var exitCode = await ConsoleApp.RunAsync(args);
profile?.Finish(exitCode);
Interruption.ExitIfWorkWasAbandoned(exitCode);
return exitCode;
