# Packs the existing Release build, installs the tool and uses it outside the checkout. Runs on every system.
#Requires -Version 7
$ErrorActionPreference = 'Stop'
$project = Join-Path $PSScriptRoot '../../src/ScenarioGrid.Cli'
$work = Join-Path ([IO.Path]::GetTempPath()) "scenariogrid $([IO.Path]::GetRandomFileName())"

function Invoke-Step([scriptblock] $Command, [int[]] $ExitCodes = 0) {
    Write-Host "==$Command"
    & $Command
    if ($LASTEXITCODE -notin $ExitCodes) { throw "exit code ${LASTEXITCODE}:$Command" }
}

Push-Location (New-Item -ItemType Directory $work)
try {
    Invoke-Step { dotnet pack $project -c Release --no-build -o feed "-p:PublishDir=$work/publish/" }
    Invoke-Step { dotnet tool install ScenarioGrid.Cli --source (Join-Path $work feed) --tool-path tool }
    $env:PATH = (Join-Path $work tool) + [IO.Path]::PathSeparator + $env:PATH

    Invoke-Step { scenariogrid doctor }
    Invoke-Step { scenariogrid init bridge }
    # Both a pass and a violated limit are complete results.
    Invoke-Step { scenariogrid run campaign.yaml --id first --progress json } -ExitCodes 0, 99
    $run = Join-Path $work runs first
    Invoke-Step { scenariogrid verify $run }
    Invoke-Step { scenariogrid export first --format parquet --out cells.parquet }

    scenariogrid completion pwsh | Out-String | Invoke-Expression
    $line = 'scenariogrid show '
    $completions = (TabExpansion2 $line $line.Length).CompletionMatches.CompletionText
    if ('first' -notin $completions) { throw "the completions lack the run: $completions" }

    Invoke-Step { scenariogrid rm $run --yes }
}
finally {
    Pop-Location
    Remove-Item -Recurse -Force $work
}
